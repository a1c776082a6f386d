/** Common emoji with words to find them by. The first word is the name. */

const TABLE = `
👍 thumbs-up yes ok good like|👎 thumbs-down no bad|👏 clap applause bravo|🙏 thanks please pray|👋 wave hello hi bye
💪 strong muscle|🤝 handshake deal agree|👀 eyes look watching|✌️ victory peace|🤞 fingers-crossed luck hope
😀 grin happy smile|😄 laugh happy smile|😂 tears-of-joy laugh lol|🤣 rolling laugh rofl|😊 blush smile happy
🙂 slight-smile|😉 wink|😍 heart-eyes love|😘 kiss love|🥰 smiling-hearts love
😎 cool sunglasses|🤩 star-eyes wow|🥳 party celebrate birthday|😋 yum tasty|😜 tongue joke
🤔 thinking hmm|🤨 raised-eyebrow doubt|😐 neutral meh|🙄 eye-roll|😏 smirk
😬 grimace awkward oops|😅 sweat phew nervous|😴 sleep tired|🥱 yawn bored tired|🤒 ill sick fever
😢 cry sad tear|😭 sob cry sad|😞 disappointed sad|😟 worried|😱 scream shock fear
😡 angry mad|🤯 mind-blown wow|😳 flushed embarrassed|🥺 pleading please|🤗 hug
🤷 shrug dunno|🤦 facepalm|🙈 see-no-evil monkey oops|💀 skull dead|🤖 robot bot
❤️ heart love red|🧡 orange-heart love|💛 yellow-heart love|💚 green-heart love|💙 blue-heart love
💜 purple-heart love|🖤 black-heart|💔 broken-heart sad|💯 hundred perfect|✨ sparkles new shiny
🎉 tada party celebrate|🎂 cake birthday|🎁 gift present|🏆 trophy win|🥇 gold medal first
🔥 fire hot great|⭐ star favourite|⚡ lightning fast power|💡 idea light bulb|🚀 rocket launch ship
✅ done check yes|❌ cross no wrong|⚠️ warning careful|❓ question what|❗ exclamation important
📌 pin|📎 paperclip attachment|📅 calendar date|⏰ alarm clock time late|⏳ hourglass wait
🐛 bug insect|🔧 wrench fix tool|💻 laptop computer work|📱 phone mobile|🔑 key
☕ coffee break|🍵 tea|🍺 beer|🍷 wine|🍕 pizza lunch food
🍰 dessert sweet|🍎 apple fruit|🥗 salad lunch|🍿 popcorn film|🌮 taco food
☀️ sun weather|🌧️ rain weather|❄️ snow cold|🌈 rainbow|🌍 earth world
🌱 seedling plant grow|🌹 rose flower|🌲 tree forest|🐱 cat|🐶 dog
🏠 home house|🚆 train|🚗 car|🚲 bike bicycle|✈️ plane travel flight
⚽ football soccer|🏃 run|🎵 music song|🎸 guitar music|📷 photo camera`;

export interface Emoji {
  readonly char: string;
  readonly name: string;
  readonly words: string;
}

const ALL: readonly Emoji[] = TABLE.trim()
  .split(/[|\n]/)
  .map((entry) => {
    const [char = "", name = "", ...words] = entry.split(" ");
    return { char, name: name.replaceAll("-", " "), words: [name, ...words].join(" ") };
  });

/** All emoji of which a word begins with the text; those whose name does come first. */
export function findEmoji(text: string): readonly Emoji[] {
  const query = text.trim().toLowerCase().replace(/\s+/g, "-");
  if (!query) return ALL;
  const found = ALL.filter(
    ({ words }) => words.split(/[ -]/).some((word) => word.startsWith(query)) || words.includes(query),
  );
  return found.toSorted((a, b) => Number(b.words.startsWith(query)) - Number(a.words.startsWith(query)));
}
