import{b as w,f as p,o as n,p as k,q as v}from"./chunk-TOHQRFJD.js";import"./chunk-AAZABAPM.js";var x=`😀|grinning face|cheerful cheery grin happy laugh nice smile smiling teeth|
😃|grinning face with big eyes|awesome grin happy mouth open smile smiling teeth yay|
😄|grinning face with smiling eyes|eye grin happy laugh lol mouth open smile|
😁|beaming face with smiling eyes|eye grin grinning happy nice smile teeth|
😆|grinning squinting face|closed eyes haha hahaha happy laugh lol mouth open rofl smile smiling|
😅|grinning face with sweat|cold dejected excited mouth nervous open smile smiling stress stressed|
🤣|rolling on the floor laughing|crying face funny haha happy hehe hilarious joy laugh lmao lol rofl roflmao tear|
😂|face with tears of joy|crying feels funny haha happy hehe hilarious laugh lmao lol rofl roflmao tear|
🙂|slightly smiling face|happy smile|
🙃|upside-down face|hehe smile upside-down|
🫠|melting face|disappear dissolve embarrassed haha heat hot liquid lol melt sarcasm sarcastic|
😉|winking face|flirt heartbreaker sexy slide tease wink winks|
😊|smiling face with smiling eyes|blush eye glad satisfied smile|
😇|smiling face with halo|angel angelic angels blessed fairy fairytale fantasy happy innocent peaceful smile spirit tale|
🥰|smiling face with hearts|3 adore crush heart ily love romance smile you|
😍|smiling face with heart-eyes|143 bae eye feels heart-eyes hearts ily kisses love romance romantic smile xoxo|
🤩|star-struck|excited eyes face grinning smile starry-eyed wow|
😘|face blowing a kiss|adorbs bae flirt heart ily love lover miss muah romantic smooch xoxo you|
😗|kissing face|143 date dating flirt ily kiss love smooch smooches xoxo you|
☺️|smiling face|happy outlined relaxed smile|
😚|kissing face with closed eyes|143 bae blush date dating eye flirt ily kisses smooches xoxo|
😙|kissing face with smiling eyes|143 closed date dating eye flirt ily kiss kisses love night smile|
🥲|smiling face with tear|glad grateful happy joy pain proud relieved smile smiley touched|
😋|face savoring food|delicious eat full hungry savor smile smiling tasty um yum yummy|
😛|face with tongue|awesome cool nice party stuck-out sweet|
😜|winking face with tongue|crazy epic eye funny joke loopy nutty party stuck-out wacky weirdo wink yolo|
🤪|zany face|crazy eye eyes goofy large small|
😝|squinting face with tongue|closed eye eyes gross horrible omg stuck-out taste whatever yolo|
🤑|money-mouth face|money-mouth paid|
🤗|smiling face with open hands|hug hugging|
🤭|face with hand over mouth|giggle giggling oops realization secret shock sudden surprise whoops|
🫢|face with open eyes and hand over mouth|amazement awe disbelief embarrass gasp omg quiet scared shock surprise|
🫣|face with peeking eye|captivated embarrass hide hiding peek peep scared shy stare|
🤫|shushing face|quiet shh shush|
🤔|thinking face|chin consider hmm ponder pondering wondering|
🫡|saluting face|good luck ma’am ok respect salute sir troops yes|
🤐|zipper-mouth face|keep quiet secret shut zip zipper-mouth|
🤨|face with raised eyebrow|disapproval disbelief distrust emoji hmm mild skeptic skeptical skepticism surprise what|
😐|neutral face|awkward blank deadpan expressionless fine jealous meh oh shade straight unamused unhappy unimpressed whatever|
😑|expressionless face|awkward dead fine inexpressive jealous meh not oh omg straight uh unhappy unimpressed whatever|
😶|face without mouth|awkward blank expressionless mouthless mute quiet secret silence silent speechless|
🫥|dotted line face|depressed disappear hidden hide introvert invisible meh whatever wtv|
😶‍🌫️|face in clouds|absentminded fog head|
😏|smirking face|boss dapper flirt homie kidding leer shade slick sly smirk smug snicker suave suspicious swag|
😒|unamused face|... bored fine jealous jel jelly pissed smh ugh uhh unhappy weird whatever|
🙄|face with rolling eyes|eyeroll shade ugh whatever|
😬|grimacing face|awk awkward dentist grimace grinning smile smiling|
😮‍💨|face exhaling|blow blowing exhale exhausted gasp groan relief sigh smiley smoke whisper whistle|
🤥|lying face|liar lie pinocchio|
🫨|shaking face|crazy daze earthquake omg panic shock surprise vibrate whoa wow|
🙂‍↔️|head shaking horizontally|no shake|
🙂‍↕️|head shaking vertically|nod yes|
😌|relieved face|calm peace relief zen|
😔|pensive face|awful bored dejected died disappointed losing lost sad sucks|
😪|sleepy face|crying good night sad sleep sleeping tired|
🤤|drooling face||
😴|sleeping face|bed bedtime good goodnight nap night sleep tired whatever yawn zzz|
🫩|face with bags under eyes|bored exhausted fatigued late sleepy tired weary|
😷|face with medical mask|cold dentist dermatologist doctor dr germs medicine sick|
🤒|face with thermometer|ill sick|
🤕|face with head-bandage|head-bandage hurt injury ouch|
🤢|nauseated face|gross nasty sick vomit|
🤮|face vomiting|barf ew gross puke sick spew throw up vomit|
🤧|sneezing face|fever flu gesundheit sick sneeze|
🥵|hot face|dying feverish heat panting red-faced stroke sweating tongue|
🥶|cold face|blue blue-faced freezing frostbite icicles subzero teeth|
🥴|woozy face|dizzy drunk eyes intoxicated mouth tipsy uneven wavy|
😵|face with crossed-out eyes|crossed-out dead dizzy feels knocked sick tired|
😵‍💫|face with spiral eyes|confused dizzy hypnotized omg smiley trouble whoa woah woozy|
🤯|exploding head|blown explode mind mindblown no shocked way|
🤠|cowboy hat face|cowgirl|
🥳|partying face|bday birthday celebrate celebration excited happy hat hooray horn party|
🥸|disguised face|disguise eyebrow glasses incognito moustache mustache nose person spy tache tash|
😎|smiling face with sunglasses|awesome beach bright bro chilling cool rad relaxed shades slay smile style swag win|
🤓|nerd face|brainy clever expert geek gifted glasses intelligent smart|
🧐|face with monocle|classy fancy rich stuffy wealthy|
😕|confused face|befuddled confusing dunno frown hm meh not sad sorry sure|
🫤|face with diagonal mouth|confused confusion disappointed doubt doubtful frustrated frustration meh skeptical unsure whatever wtv|
😟|worried face|anxious butterflies nerves nervous sad stress stressed surprised worry|
🙁|slightly frowning face|frown sad|
☹️|frowning face|frown sad|
😮|face with open mouth|believe forgot omg shocked surprised sympathy unbelievable unreal whoa wow you|
😯|hushed face|epic omg stunned surprised whoa woah|
😲|astonished face|cost no omg shocked totally way|
😳|flushed face|amazed awkward crazy dazed dead disbelief embarrassed geez heat hot impressed jeez what wow|
🫪|distorted face|anxiety bloated panic shocked surprised vulnerable|
🥺|pleading face|begging big eyes mercy not please pretty puppy sad why|
🥹|face holding back tears|admiration aww cry embarrassed feelings grateful gratitude joy please proud resist sad|
😦|frowning face with open mouth|caught frown guard scared scary surprise what wow|
😧|anguished face|forgot scared scary stressed surprise unhappy what wow|
😨|fearful face|afraid anxious blame fear scared worried|
😰|anxious face with sweat|blue cold eek mouth nervous open rushed scared yikes|
😥|sad but relieved face|anxious call close complicated disappointed not sweat time whew|
😢|crying face|awful cry feels miss sad tear triste unhappy|
😭|loudly crying face|bawling cry sad sob tear tears unhappy|
😱|face screaming in fear|epic fearful munch scared scream screamer shocked surprised woah|
😖|confounded face|annoyed confused cringe distraught feels frustrated mad sad|
😣|persevering face|concentrate concentration focus headache persevere|
😞|disappointed face|awful blame dejected fail losing sad unhappy|
😓|downcast face with sweat|close cold feels headache nervous sad scared yikes|
😩|weary face|crying fail feels hungry mad nooo sad sleepy tired unhappy|
😫|tired face|cost feels nap sad sneeze|
🥱|yawning face|bedtime bored goodnight nap night sleep sleepy tired whatever yawn zzz|
😤|face with steam from nose|anger angry feels fume fuming furious fury mad triumph unhappy won|
😡|enraged face|anger angry feels mad maddening pouting rage red shade unhappy upset|
😠|angry face|anger blame feels frustrated mad maddening rage shade unhappy upset|
🤬|face with symbols on mouth|censor cursing cussing mad pissed swearing|
😈|smiling face with horns|demon devil evil fairy fairytale fantasy purple shade smile tale|
👿|angry face with horns|demon devil evil fairy fairytale fantasy imp mischievous purple shade tale|
💀|skull|body dead death face fairy fairytale i’m lmao monster tale yolo|
☠️|skull and crossbones|bone dead death face monster|
💩|pile of poo|bs comic doo dung face fml monster poop smelly smh stink stinks stinky turd|
🤡|clown face||
👹|ogre|creature devil face fairy fairytale fantasy mask monster scary tale|
👺|goblin|angry creature face fairy fairytale fantasy mask mean monster tale|
👻|ghost|boo creature excited face fairy fairytale fantasy halloween haunting monster scary silly tale|
👽|alien|creature extraterrestrial face fairy fairytale fantasy monster space tale ufo|
👾|alien monster|creature extraterrestrial face fairy fairytale fantasy game gamer games pixelated space tale ufo|
🤖|robot|face monster|
😺|grinning cat|animal face mouth open smile smiling|
😸|grinning cat with smiling eyes|animal eye face grin smile|
😹|cat with tears of joy|animal face laugh laughing lol tear|
😻|smiling cat with heart-eyes|animal eye face heart-eyes love smile|
😼|cat with wry smile|animal face ironic|
😽|kissing cat|animal closed eye eyes face kiss|
🙀|weary cat|animal face oh surprised|
😿|crying cat|animal cry face sad tear|
😾|pouting cat|animal face|
🙈|see-no-evil monkey|embarrassed face forbidden forgot gesture hide omg prohibited scared secret smh watch|
🙉|hear-no-evil monkey|animal ears face forbidden gesture listen not prohibited secret shh tmi|
🙊|speak-no-evil monkey|animal face forbidden gesture not oops prohibited quiet secret stealth|
💌|love letter|heart mail romance valentine|
💘|heart with arrow|143 adorbs cupid date emotion ily love romance valentine|
💝|heart with ribbon|143 anniversary emotion ily kisses valentine xoxo|
💖|sparkling heart|143 emotion excited good ily kisses morning night sparkle xoxo|
💗|growing heart|143 emotion excited heartpulse ily kisses muah nervous pulse xoxo|
💓|beating heart|143 cardio emotion heartbeat ily love pulsating pulse|
💞|revolving hearts|143 adorbs anniversary emotion heart|
💕|two hearts|143 anniversary date dating emotion heart ily kisses love loving xoxo|
💟|heart decoration|143 emotion hearth purple white|
❣️|heart exclamation|heavy mark punctuation|
💔|broken heart|break crushed emotion heartbroken lonely sad|
❤️‍🔥|heart on fire|burn love lust sacred|
❤️‍🩹|mending heart|healthier improving recovering recuperating well|
❤️|red heart|emotion love|
🩷|pink heart|143 adorable cute emotion ily like love special sweet|
🧡|orange heart|143|
💛|yellow heart|143 cardiac emotion ily love|
💚|green heart|143 emotion ily love romantic|
💙|blue heart|143 emotion ily love romance|
🩵|light blue heart|143 cute cyan emotion ily like love sky special teal|
💜|purple heart|143 bestest emotion ily love|
🤎|brown heart|143|
🖤|black heart|evil wicked|
🩶|grey heart|143 emotion gray ily love silver slate special|
🤍|white heart|143|
💋|kiss mark|dating emotion heart kissing lips romance sexy|
💯|hundred points|100 a+ agree clearly definitely faithful fleek full keep perfect point score true truth yup|
💢|anger symbol|angry comic mad upset|
🫯|fight cloud|argument brawl debate disagreement ruckus wrestle|
💥|collision|bomb boom collide comic explode|
💫|dizzy|comic shining shooting star stars|
💦|sweat droplets|comic drip droplet drops splashing squirt water wet work workout|
💨|dashing away|cloud comic dash fart fast go gone gotta running smoke|
🕳️|hole||
💬|speech balloon|bubble comic dialog message sms talk text typing|
👁️‍🗨️|eye in speech bubble|balloon witness|
🗨️|left speech bubble|balloon dialog|
🗯️|right anger bubble|angry balloon mad|
💭|thought balloon|bubble cartoon cloud comic daydream decisions dream idea invent invention realize think thoughts wonder|
💤|ZZZ|comic good goodnight night sleep sleeping sleepy tired|

👋|waving hand|bye cya g2g greetings gtg hello hey hi later outtie ttfn ttyl wave yo you|👋🏻
🤚|raised back of hand|backhand|🤚🏻
🖐️|hand with fingers splayed|finger raised stop|🖐🏻
✋|raised hand|5 five high stop|✋🏻
🖖|vulcan salute|finger hand hands|🖖🏻
🫱|rightwards hand|handshake hold reach right rightward shake|🫱🏻
🫲|leftwards hand|handshake hold left leftward reach shake|🫲🏻
🫳|palm down hand|dismiss drop dropped pick shoo up|🫳🏻
🫴|palm up hand|beckon catch come hold know lift me offer tell|🫴🏻
🫷|leftwards pushing hand|block five halt high hold leftward pause push refuse slap stop wait|🫷🏻
🫸|rightwards pushing hand|block five halt high hold pause push refuse rightward slap stop wait|🫸🏻
👌|OK hand|awesome bet dope fleek fosho got gotcha legit okay pinch rad sure sweet three|👌🏻
🤌|pinched fingers|gesture hand hold huh interrogation patience relax sarcastic ugh what zip|🤌🏻
🤏|pinching hand|amount bit fingers little small sort|🤏🏻
✌️|victory hand|peace v|✌🏻
🤞|crossed fingers|cross finger hand luck|🤞🏻
🫰|hand with index finger and thumb crossed|<3 expensive heart love money snap|🫰🏻
🤟|love-you gesture|fingers hand ily love-you three|🤟🏻
🤘|sign of the horns|finger hand rock-on|🤘🏻
🤙|call me hand|hang loose shaka|🤙🏻
👈|backhand index pointing left|finger hand point|👈🏻
👉|backhand index pointing right|finger hand point|👉🏻
👆|backhand index pointing up|finger hand point|👆🏻
🖕|middle finger|hand|🖕🏻
👇|backhand index pointing down|finger hand point|👇🏻
☝️|index pointing up|finger hand point this|☝🏻
🫵|index pointing at the viewer|finger hand poke you|🫵🏻
👍|thumbs up|+1 good hand like thumb yes|👍🏻
👎|thumbs down|-1 bad dislike good hand no nope thumb|👎🏻
✊|raised fist|clenched hand punch solidarity|✊🏻
👊|oncoming fist|absolutely agree boom bro bruh bump clenched correct hand knuckle pound punch rock ttyl|👊🏻
🤛|left-facing fist|left-facing leftwards|🤛🏻
🤜|right-facing fist|right-facing rightwards|🤜🏻
👏|clapping hands|applause approval awesome clap congrats congratulations excited good great hand homie job nice prayed well yay|👏🏻
🙌|raising hands|celebration gesture hand hooray praise raised|🙌🏻
🫶|heart hands|<3 love you|🫶🏻
👐|open hands|hand hug jazz swerve|👐🏻
🤲|palms up together|cupped dua hands pray prayer wish|🤲🏻
🤝|handshake|agreement deal hand meeting shake|🤝🏻
🙏|folded hands|appreciate ask beg blessed bow cmon five gesture hand high please pray thanks thx|🙏🏻
✍️|writing hand|write|✍🏻
💅|nail polish|bored care cosmetics done makeup manicure whatever|💅🏻
🤳|selfie|camera phone|🤳🏻
💪|flexed biceps|arm beast bench bodybuilder bro curls flex gains gym jacked muscle press ripped strong weightlift|💪🏻
🦾|mechanical arm|accessibility prosthetic|
🦿|mechanical leg|accessibility prosthetic|
🦵|leg|bent foot kick knee limb|🦵🏻
🦶|foot|ankle feet kick stomp|🦶🏻
👂|ear|body ears hear hearing listen listening sound|👂🏻
🦻|ear with hearing aid|accessibility hard|🦻🏻
👃|nose|body noses nosey odor smell smells|👃🏻
🧠|brain|intelligent smart|
🫀|anatomical heart|beat cardiology heartbeat organ pulse real red|
🫁|lungs|breath breathe exhalation inhalation lung organ respiration|
🦷|tooth|dentist pearly teeth white|
🦴|bone|bones dog skeleton wishbone|
👀|eyes|body eye face googly look looking omg peep see seeing|
👁️|eye|1 body one|
👅|tongue|body lick slurp|
👄|mouth|beauty body kiss kissing lips lipstick|
🫦|biting lip|anxious bite fear flirt flirting kiss lipstick nervous sexy uncomfortable worried worry|
👶|baby|babies children goo infant newborn pregnant young|👶🏻
🧒|child|bright-eyed grandchild kid young younger|🧒🏻
👦|boy|bright-eyed child grandson kid son young younger|👦🏻
👧|girl|bright-eyed child daughter granddaughter kid virgo young younger zodiac|👧🏻
🧑|person|adult|🧑🏻
👱|person: blond hair|blond-haired human|👱🏻
👨|man|adult bro|👨🏻
🧔|person: beard|bearded whiskers|🧔🏻
🧔‍♂️|man: beard|bearded whiskers|🧔🏻‍♂️
🧔‍♀️|woman: beard|bearded whiskers|🧔🏻‍♀️
👨‍🦰|man: red hair|adult bro red hair|👨🏻‍🦰
👨‍🦱|man: curly hair|adult bro curly hair|👨🏻‍🦱
👨‍🦳|man: white hair|adult bro white hair|👨🏻‍🦳
👨‍🦲|man: bald|adult bro|👨🏻‍🦲
👩|woman|adult lady|👩🏻
👩‍🦰|woman: red hair|adult lady red hair|👩🏻‍🦰
🧑‍🦰|person: red hair|adult red hair|🧑🏻‍🦰
👩‍🦱|woman: curly hair|adult curly hair lady|👩🏻‍🦱
🧑‍🦱|person: curly hair|adult curly hair|🧑🏻‍🦱
👩‍🦳|woman: white hair|adult lady white hair|👩🏻‍🦳
🧑‍🦳|person: white hair|adult white hair|🧑🏻‍🦳
👩‍🦲|woman: bald|adult lady|👩🏻‍🦲
🧑‍🦲|person: bald|adult|🧑🏻‍🦲
👱‍♀️|woman: blond hair|blond-haired blonde|👱🏻‍♀️
👱‍♂️|man: blond hair|blond-haired|👱🏻‍♂️
🧓|older person|adult elderly grandparent old wise|🧓🏻
👴|old man|adult bald elderly gramps grandfather grandpa wise|👴🏻
👵|old woman|adult elderly grandma grandmother granny lady wise|👵🏻
🙍|person frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻
🙍‍♂️|man frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻‍♂️
🙍‍♀️|woman frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻‍♀️
🙎|person pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻
🙎‍♂️|man pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻‍♂️
🙎‍♀️|woman pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻‍♀️
🙅|person gesturing NO|forbidden gesture hand not prohibit|🙅🏻
🙅‍♂️|man gesturing NO|forbidden gesture hand not prohibit|🙅🏻‍♂️
🙅‍♀️|woman gesturing NO|forbidden gesture hand not prohibit|🙅🏻‍♀️
🙆|person gesturing OK|exercise gesture hand omg|🙆🏻
🙆‍♂️|man gesturing OK|exercise gesture hand omg|🙆🏻‍♂️
🙆‍♀️|woman gesturing OK|exercise gesture hand omg|🙆🏻‍♀️
💁|person tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻
💁‍♂️|man tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻‍♂️
💁‍♀️|woman tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻‍♀️
🙋|person raising hand|gesture here know me pick question raise|🙋🏻
🙋‍♂️|man raising hand|gesture here know me pick question raise|🙋🏻‍♂️
🙋‍♀️|woman raising hand|gesture here know me pick question raise|🙋🏻‍♀️
🧏|deaf person|accessibility ear gesture hear|🧏🏻
🧏‍♂️|deaf man|accessibility ear gesture hear|🧏🏻‍♂️
🧏‍♀️|deaf woman|accessibility ear gesture hear|🧏🏻‍♀️
🙇|person bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻
🙇‍♂️|man bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻‍♂️
🙇‍♀️|woman bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻‍♀️
🤦|person facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻
🤦‍♂️|man facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻‍♂️
🤦‍♀️|woman facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻‍♀️
🤷|person shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻
🤷‍♂️|man shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻‍♂️
🤷‍♀️|woman shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻‍♀️
🧑‍⚕️|health worker|doctor healthcare nurse therapist|🧑🏻‍⚕️
👨‍⚕️|man health worker|doctor healthcare nurse therapist|👨🏻‍⚕️
👩‍⚕️|woman health worker|doctor healthcare nurse therapist|👩🏻‍⚕️
🧑‍🎓|student|graduate|🧑🏻‍🎓
👨‍🎓|man student|graduate|👨🏻‍🎓
👩‍🎓|woman student|graduate|👩🏻‍🎓
🧑‍🏫|teacher|instructor lecturer professor|🧑🏻‍🏫
👨‍🏫|man teacher|instructor lecturer professor|👨🏻‍🏫
👩‍🏫|woman teacher|instructor lecturer professor|👩🏻‍🏫
🧑‍⚖️|judge|justice law scales|🧑🏻‍⚖️
👨‍⚖️|man judge|justice law scales|👨🏻‍⚖️
👩‍⚖️|woman judge|justice law scales|👩🏻‍⚖️
🧑‍🌾|farmer|gardener rancher|🧑🏻‍🌾
👨‍🌾|man farmer|gardener rancher|👨🏻‍🌾
👩‍🌾|woman farmer|gardener rancher|👩🏻‍🌾
🧑‍🍳|cook|chef|🧑🏻‍🍳
👨‍🍳|man cook|chef|👨🏻‍🍳
👩‍🍳|woman cook|chef|👩🏻‍🍳
🧑‍🔧|mechanic|electrician plumber tradesperson|🧑🏻‍🔧
👨‍🔧|man mechanic|electrician plumber tradesperson|👨🏻‍🔧
👩‍🔧|woman mechanic|electrician plumber tradesperson|👩🏻‍🔧
🧑‍🏭|factory worker|assembly industrial|🧑🏻‍🏭
👨‍🏭|man factory worker|assembly industrial|👨🏻‍🏭
👩‍🏭|woman factory worker|assembly industrial|👩🏻‍🏭
🧑‍💼|office worker|architect business manager white-collar|🧑🏻‍💼
👨‍💼|man office worker|architect business manager white-collar|👨🏻‍💼
👩‍💼|woman office worker|architect business manager white-collar|👩🏻‍💼
🧑‍🔬|scientist|biologist chemist engineer mathematician physicist|🧑🏻‍🔬
👨‍🔬|man scientist|biologist chemist engineer mathematician physicist|👨🏻‍🔬
👩‍🔬|woman scientist|biologist chemist engineer mathematician physicist|👩🏻‍🔬
🧑‍💻|technologist|coder computer developer inventor software|🧑🏻‍💻
👨‍💻|man technologist|coder computer developer inventor software|👨🏻‍💻
👩‍💻|woman technologist|coder computer developer inventor software|👩🏻‍💻
🧑‍🎤|singer|actor entertainer rock rockstar star|🧑🏻‍🎤
👨‍🎤|man singer|actor entertainer rock rockstar star|👨🏻‍🎤
👩‍🎤|woman singer|actor entertainer rock rockstar star|👩🏻‍🎤
🧑‍🎨|artist|palette|🧑🏻‍🎨
👨‍🎨|man artist|palette|👨🏻‍🎨
👩‍🎨|woman artist|palette|👩🏻‍🎨
🧑‍✈️|pilot|plane|🧑🏻‍✈️
👨‍✈️|man pilot|plane|👨🏻‍✈️
👩‍✈️|woman pilot|plane|👩🏻‍✈️
🧑‍🚀|astronaut|rocket space|🧑🏻‍🚀
👨‍🚀|man astronaut|rocket space|👨🏻‍🚀
👩‍🚀|woman astronaut|rocket space|👩🏻‍🚀
🧑‍🚒|firefighter|fire firetruck|🧑🏻‍🚒
👨‍🚒|man firefighter|fire firetruck|👨🏻‍🚒
👩‍🚒|woman firefighter|fire firetruck|👩🏻‍🚒
👮|police officer|apprehend arrest citation cop law over pulled undercover|👮🏻
👮‍♂️|man police officer|apprehend arrest citation cop law over pulled undercover|👮🏻‍♂️
👮‍♀️|woman police officer|apprehend arrest citation cop law over pulled undercover|👮🏻‍♀️
🕵️|detective|sleuth spy|🕵🏻
🕵️‍♂️|man detective|sleuth spy|🕵🏻‍♂️
🕵️‍♀️|woman detective|sleuth spy|🕵🏻‍♀️
💂|guard|buckingham helmet london palace|💂🏻
💂‍♂️|man guard|buckingham helmet london palace|💂🏻‍♂️
💂‍♀️|woman guard|buckingham helmet london palace|💂🏻‍♀️
🥷|ninja|assassin fight fighter hidden person secret skills sly soldier stealth war|🥷🏻
👷|construction worker|build fix hardhat hat man person rebuild remodel repair work|👷🏻
👷‍♂️|man construction worker|build fix hardhat hat rebuild remodel repair work|👷🏻‍♂️
👷‍♀️|woman construction worker|build fix hardhat hat man rebuild remodel repair work|👷🏻‍♀️
🫅|person with crown|monarch noble regal royal royalty|🫅🏻
🤴|prince|crown fairy fairytale fantasy king royal royalty tale|🤴🏻
👸|princess|crown fairy fairytale fantasy queen royal royalty tale|👸🏻
👳|person wearing turban||👳🏻
👳‍♂️|man wearing turban||👳🏻‍♂️
👳‍♀️|woman wearing turban||👳🏻‍♀️
👲|person with skullcap|cap chinese gua guapi hat mao pi|👲🏻
🧕|woman with headscarf|bandana head hijab kerchief mantilla tichel|🧕🏻
🤵|person in tuxedo|formal wedding|🤵🏻
🤵‍♂️|man in tuxedo|formal groom wedding|🤵🏻‍♂️
🤵‍♀️|woman in tuxedo|formal wedding|🤵🏻‍♀️
👰|person with veil|wedding|👰🏻
👰‍♂️|man with veil|wedding|👰🏻‍♂️
👰‍♀️|woman with veil|bride wedding|👰🏻‍♀️
🤰|pregnant woman||🤰🏻
🫃|pregnant man|belly bloated full overeat|🫃🏻
🫄|pregnant person|belly bloated full overeat stuffed|🫄🏻
🤱|breast-feeding|baby mom mother nursing woman|🤱🏻
👩‍🍼|woman feeding baby|feed mom mother nanny newborn nursing|👩🏻‍🍼
👨‍🍼|man feeding baby|dad father feed nanny newborn nursing|👨🏻‍🍼
🧑‍🍼|person feeding baby|feed nanny newborn nursing parent|🧑🏻‍🍼
👼|baby angel|church face fairy fairytale fantasy tale|👼🏻
🎅|Santa Claus|celebration christmas fairy fantasy father holiday merry tale xmas|🎅🏻
🤶|Mrs. Claus|celebration christmas fairy fantasy holiday merry mother mrs santa tale xmas|🤶🏻
🧑‍🎄|Mx Claus|celebration christmas fairy fantasy holiday merry santa tale xmas|🧑🏻‍🎄
🦸|superhero|good hero superpower|🦸🏻
🦸‍♂️|man superhero|good hero superpower|🦸🏻‍♂️
🦸‍♀️|woman superhero|good hero heroine superpower|🦸🏻‍♀️
🦹|supervillain|bad criminal evil superpower villain|🦹🏻
🦹‍♂️|man supervillain|bad criminal evil superpower villain|🦹🏻‍♂️
🦹‍♀️|woman supervillain|bad criminal evil superpower villain|🦹🏻‍♀️
🧙|mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻
🧙‍♂️|man mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻‍♂️
🧙‍♀️|woman mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻‍♀️
🧚|fairy|fairytale fantasy myth person pixie tale wings|🧚🏻
🧚‍♂️|man fairy|fairytale fantasy myth oberon person pixie puck tale wings|🧚🏻‍♂️
🧚‍♀️|woman fairy|fairytale fantasy myth person pixie tale titania wings|🧚🏻‍♀️
🧛|vampire|blood dracula fangs halloween scary supernatural teeth undead|🧛🏻
🧛‍♂️|man vampire|blood fangs halloween scary supernatural teeth undead|🧛🏻‍♂️
🧛‍♀️|woman vampire|blood fangs halloween scary supernatural teeth undead|🧛🏻‍♀️
🧜|merperson|creature fairytale folklore ocean sea siren trident|🧜🏻
🧜‍♂️|merman|creature fairytale folklore neptune ocean poseidon sea siren trident triton|🧜🏻‍♂️
🧜‍♀️|mermaid|creature fairytale folklore merwoman ocean sea siren trident|🧜🏻‍♀️
🧝|elf|elves enchantment fantasy folklore magic magical myth|🧝🏻
🧝‍♂️|man elf|elves enchantment fantasy folklore magic magical myth|🧝🏻‍♂️
🧝‍♀️|woman elf|elves enchantment fantasy folklore magic magical myth|🧝🏻‍♀️
🧞|genie|djinn fantasy jinn lamp myth rub wishes|
🧞‍♂️|man genie|djinn fantasy jinn lamp myth rub wishes|
🧞‍♀️|woman genie|djinn fantasy jinn lamp myth rub wishes|
🧟|zombie|apocalypse dead halloween horror scary undead walking|
🧟‍♂️|man zombie|apocalypse dead halloween horror scary undead walking|
🧟‍♀️|woman zombie|apocalypse dead halloween horror scary undead walking|
🧌|troll|fairy fantasy monster tale trolling|
🫈|hairy creature|bigfoot cryptid forest giant sasquatch woodwose yeti|
💆|person getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻
💆‍♂️|man getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻‍♂️
💆‍♀️|woman getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻‍♀️
💇|person getting haircut|barber beauty chop cosmetology cut groom hair parlor shears style|💇🏻
💇‍♂️|man getting haircut|barber beauty chop cosmetology cut groom hair parlor person shears style|💇🏻‍♂️
💇‍♀️|woman getting haircut|barber beauty chop cosmetology cut groom hair parlor person shears style|💇🏻‍♀️
🚶|person walking|amble gait hike man pace pedestrian stride stroll walk|🚶🏻
🚶‍♂️|man walking|amble gait hike pace pedestrian stride stroll walk|🚶🏻‍♂️
🚶‍♀️|woman walking|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍♀️
🚶‍➡️|person walking: facing right|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍➡️
🚶‍♀️‍➡️|woman walking: facing right|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍♀️‍➡️
🚶‍♂️‍➡️|man walking: facing right|amble gait hike pace pedestrian stride stroll walk|🚶🏻‍♂️‍➡️
🧍|person standing|stand|🧍🏻
🧍‍♂️|man standing|stand|🧍🏻‍♂️
🧍‍♀️|woman standing|stand|🧍🏻‍♀️
🧎|person kneeling|kneel knees|🧎🏻
🧎‍♂️|man kneeling|kneel knees|🧎🏻‍♂️
🧎‍♀️|woman kneeling|kneel knees|🧎🏻‍♀️
🧎‍➡️|person kneeling: facing right|kneel knees|🧎🏻‍➡️
🧎‍♀️‍➡️|woman kneeling: facing right|kneel knees|🧎🏻‍♀️‍➡️
🧎‍♂️‍➡️|man kneeling: facing right|kneel knees|🧎🏻‍♂️‍➡️
🧑‍🦯|person with white cane|accessibility blind probing|🧑🏻‍🦯
🧑‍🦯‍➡️|person with white cane: facing right|accessibility blind probing|🧑🏻‍🦯‍➡️
👨‍🦯|man with white cane|accessibility blind probing|👨🏻‍🦯
👨‍🦯‍➡️|man with white cane: facing right|accessibility blind probing|👨🏻‍🦯‍➡️
👩‍🦯|woman with white cane|accessibility blind probing|👩🏻‍🦯
👩‍🦯‍➡️|woman with white cane: facing right|accessibility blind probing|👩🏻‍🦯‍➡️
🧑‍🦼|person in motorized wheelchair|accessibility|🧑🏻‍🦼
🧑‍🦼‍➡️|person in motorized wheelchair: facing right|accessibility|🧑🏻‍🦼‍➡️
👨‍🦼|man in motorized wheelchair|accessibility|👨🏻‍🦼
👨‍🦼‍➡️|man in motorized wheelchair: facing right|accessibility|👨🏻‍🦼‍➡️
👩‍🦼|woman in motorized wheelchair|accessibility|👩🏻‍🦼
👩‍🦼‍➡️|woman in motorized wheelchair: facing right|accessibility|👩🏻‍🦼‍➡️
🧑‍🦽|person in manual wheelchair|accessibility|🧑🏻‍🦽
🧑‍🦽‍➡️|person in manual wheelchair: facing right|accessibility|🧑🏻‍🦽‍➡️
👨‍🦽|man in manual wheelchair|accessibility|👨🏻‍🦽
👨‍🦽‍➡️|man in manual wheelchair: facing right|accessibility|👨🏻‍🦽‍➡️
👩‍🦽|woman in manual wheelchair|accessibility|👩🏻‍🦽
👩‍🦽‍➡️|woman in manual wheelchair: facing right|accessibility|👩🏻‍🦽‍➡️
🏃|person running|fast hurry marathon move quick race racing run rush speed|🏃🏻
🏃‍♂️|man running|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♂️
🏃‍♀️|woman running|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♀️
🏃‍➡️|person running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍➡️
🏃‍♀️‍➡️|woman running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♀️‍➡️
🏃‍♂️‍➡️|man running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♂️‍➡️
🧑‍🩰|ballet dancer||🧑🏻‍🩰
💃|woman dancing|dance dancer elegant festive flair flamenco groove let’s salsa tango|💃🏻
🕺|man dancing|dance dancer elegant festive flair flamenco groove let’s salsa tango|🕺🏻
🕴️|person in suit levitating|business|🕴🏻
👯|people with bunny ears|bestie bff counterpart dancer double ear identical pair party partying soulmate twin twinsies|👯🏻
👯‍♂️|men with bunny ears|bestie bff counterpart dancer double ear identical pair party partying people soulmate twin twinsies|👯🏻‍♂️
👯‍♀️|women with bunny ears|bestie bff counterpart dancer double ear identical pair party partying people soulmate twin twinsies|👯🏻‍♀️
🧖|person in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻
🧖‍♂️|man in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻‍♂️
🧖‍♀️|woman in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻‍♀️
🧗|person climbing|climb climber mountain rock scale up|🧗🏻
🧗‍♂️|man climbing|climb climber mountain rock scale up|🧗🏻‍♂️
🧗‍♀️|woman climbing|climb climber mountain rock scale up|🧗🏻‍♀️
🤺|person fencing|fencer sword|
🏇|horse racing|jockey racehorse riding sport|🏇🏻
⛷️|skier|ski snow|
🏂|snowboarder|ski snow snowboard sport|🏂🏻
🏌️|person golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻
🏌️‍♂️|man golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻‍♂️
🏌️‍♀️|woman golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻‍♀️
🏄|person surfing|beach ocean sport surf surfer swell waves|🏄🏻
🏄‍♂️|man surfing|beach ocean sport surf surfer swell waves|🏄🏻‍♂️
🏄‍♀️|woman surfing|beach ocean person sport surf surfer swell waves|🏄🏻‍♀️
🚣|person rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻
🚣‍♂️|man rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻‍♂️
🚣‍♀️|woman rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻‍♀️
🏊|person swimming|freestyle sport swim swimmer triathlon|🏊🏻
🏊‍♂️|man swimming|freestyle sport swim swimmer triathlon|🏊🏻‍♂️
🏊‍♀️|woman swimming|freestyle man sport swim swimmer triathlon|🏊🏻‍♀️
⛹️|person bouncing ball|athletic basketball championship dribble net player throw|⛹🏻
⛹️‍♂️|man bouncing ball|athletic basketball championship dribble net player throw|⛹🏻‍♂️
⛹️‍♀️|woman bouncing ball|athletic basketball championship dribble net player throw|⛹🏻‍♀️
🏋️|person lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻
🏋️‍♂️|man lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻‍♂️
🏋️‍♀️|woman lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻‍♀️
🚴|person biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻
🚴‍♂️|man biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻‍♂️
🚴‍♀️|woman biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻‍♀️
🚵|person mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻
🚵‍♂️|man mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻‍♂️
🚵‍♀️|woman mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻‍♀️
🤸|person cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻
🤸‍♂️|man cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻‍♂️
🤸‍♀️|woman cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻‍♀️
🤼|people wrestling|combat duel grapple ring tournament wrestle|🤼🏻
🤼‍♂️|men wrestling|combat duel grapple ring tournament wrestle|🤼🏻‍♂️
🤼‍♀️|women wrestling|combat duel grapple ring tournament wrestle|🤼🏻‍♀️
🤽|person playing water polo|sport swimming waterpolo|🤽🏻
🤽‍♂️|man playing water polo|sport swimming waterpolo|🤽🏻‍♂️
🤽‍♀️|woman playing water polo|sport swimming waterpolo|🤽🏻‍♀️
🤾|person playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻
🤾‍♂️|man playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻‍♂️
🤾‍♀️|woman playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻‍♀️
🤹|person juggling|act balance balancing handle juggle manage multitask skill|🤹🏻
🤹‍♂️|man juggling|act balance balancing handle juggle manage multitask skill|🤹🏻‍♂️
🤹‍♀️|woman juggling|act balance balancing handle juggle manage multitask skill|🤹🏻‍♀️
🧘|person in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻
🧘‍♂️|man in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻‍♂️
🧘‍♀️|woman in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻‍♀️
🛀|person taking bath|bathtub tub|🛀🏻
🛌|person in bed|bedtime good goodnight hotel nap night sleep tired zzz|🛌🏻
🧑‍🤝‍🧑|people holding hands|bae bestie bff couple dating flirt friends hand hold twins|🧑🏻‍🤝‍🧑🏻
👭|women holding hands|bae bestie bff couple dating flirt friends girls hand hold sisters twins|👭🏻
👫|woman and man holding hands|bae bestie bff couple dating flirt friends hand hold twins|👫🏻
👬|men holding hands|bae bestie bff boys brothers couple dating flirt friends hand hold twins|👬🏻
💏|kiss|anniversary babe bae couple date dating heart love mwah person romance together xoxo|💏🏻
👩‍❤️‍💋‍👨|kiss: woman, man|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👩🏻‍❤️‍💋‍👨🏻
👨‍❤️‍💋‍👨|kiss: man, man|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👨🏻‍❤️‍💋‍👨🏻
👩‍❤️‍💋‍👩|kiss: woman, woman|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👩🏻‍❤️‍💋‍👩🏻
💑|couple with heart|anniversary babe bae dating kiss love person relationship romance together you|💑🏻
👩‍❤️‍👨|couple with heart: woman, man|anniversary babe bae dating kiss love person relationship romance together you|👩🏻‍❤️‍👨🏻
👨‍❤️‍👨|couple with heart: man, man|anniversary babe bae dating kiss love person relationship romance together you|👨🏻‍❤️‍👨🏻
👩‍❤️‍👩|couple with heart: woman, woman|anniversary babe bae dating kiss love person relationship romance together you|👩🏻‍❤️‍👩🏻
👨‍👩‍👦|family: man, woman, boy|child|
👨‍👩‍👧|family: man, woman, girl|child|
👨‍👩‍👧‍👦|family: man, woman, girl, boy|child|
👨‍👩‍👦‍👦|family: man, woman, boy, boy|child|
👨‍👩‍👧‍👧|family: man, woman, girl, girl|child|
👨‍👨‍👦|family: man, man, boy|child|
👨‍👨‍👧|family: man, man, girl|child|
👨‍👨‍👧‍👦|family: man, man, girl, boy|child|
👨‍👨‍👦‍👦|family: man, man, boy, boy|child|
👨‍👨‍👧‍👧|family: man, man, girl, girl|child|
👩‍👩‍👦|family: woman, woman, boy|child|
👩‍👩‍👧|family: woman, woman, girl|child|
👩‍👩‍👧‍👦|family: woman, woman, girl, boy|child|
👩‍👩‍👦‍👦|family: woman, woman, boy, boy|child|
👩‍👩‍👧‍👧|family: woman, woman, girl, girl|child|
👨‍👦|family: man, boy|child|
👨‍👦‍👦|family: man, boy, boy|child|
👨‍👧|family: man, girl|child|
👨‍👧‍👦|family: man, girl, boy|child|
👨‍👧‍👧|family: man, girl, girl|child|
👩‍👦|family: woman, boy|child|
👩‍👦‍👦|family: woman, boy, boy|child|
👩‍👧|family: woman, girl|child|
👩‍👧‍👦|family: woman, girl, boy|child|
👩‍👧‍👧|family: woman, girl, girl|child|
🗣️|speaking head|face silhouette speak|
👤|bust in silhouette|mysterious shadow|
👥|busts in silhouette|bff bust everyone friend friends people|
🫂|people hugging|comfort embrace farewell friendship goodbye hello hug love thanks|
👪|family|child|
🧑‍🧑‍🧒|family: adult, adult, child||
🧑‍🧑‍🧒‍🧒|family: adult, adult, child, child||
🧑‍🧒|family: adult, child||
🧑‍🧒‍🧒|family: adult, child, child||
👣|footprints|barefoot clothing footprint omw print walk|
🫆|fingerprint|clue crime detective forensics identity mystery print safety trace|

🐵|monkey face|animal banana|
🐒|monkey|animal banana|
🦍|gorilla|animal|
🦧|orangutan|animal ape monkey|
🐶|dog face|adorbs animal pet puppies puppy|
🐕|dog|animal animals dogs pet|
🦮|guide dog|accessibility animal blind|
🐕‍🦺|service dog|accessibility animal assistance|
🐩|poodle|animal dog fluffy|
🐺|wolf|animal face|
🦊|fox|animal face|
🦝|raccoon|animal curious sly|
🐱|cat face|animal kitten kitty pet|
🐈|cat|animal animals cats kitten pet|
🐈‍⬛|black cat|animal feline halloween meow unlucky|
🦁|lion|alpha animal face leo mane order rawr roar safari strong zodiac|
🐯|tiger face|animal big cat predator|
🐅|tiger|animal big cat predator zoo|
🐆|leopard|animal big cat predator zoo|
🐴|horse face|animal dressage equine farm horses|
🫎|moose|alces animal antlers elk mammal|
🫏|donkey|animal ass burro hinny mammal mule stubborn|
🐎|horse|animal equestrian farm racehorse racing|
🦄|unicorn|face|
🦓|zebra|animal stripe|
🦌|deer|animal|
🦬|bison|animal buffalo herd wisent|
🐮|cow face|animal farm milk moo|
🐂|ox|animal animals bull farm taurus zodiac|
🐃|water buffalo|animal zoo|
🐄|cow|animal animals farm milk moo|
🐷|pig face|animal bacon farm pork|
🐖|pig|animal bacon farm pork sow|
🐗|boar|animal pig|
🐽|pig nose|animal face farm smell snout|
🐏|ram|animal aries horns male sheep zodiac zoo|
🐑|ewe|animal baa farm female fluffy lamb sheep wool|
🐐|goat|animal capricorn farm milk zodiac|
🐪|camel|animal desert dromedary hump one|
🐫|two-hump camel|animal bactrian desert two-hump|
🦙|llama|alpaca animal guanaco vicuña wool|
🦒|giraffe|animal spots|
🐘|elephant|animal|
🦣|mammoth|animal extinction large tusk wooly|
🦏|rhinoceros|animal|
🦛|hippopotamus|animal hippo|
🐭|mouse face|animal|
🐁|mouse|animal animals|
🐀|rat|animal|
🐹|hamster|animal face pet|
🐰|rabbit face|animal bunny pet|
🐇|rabbit|animal bunny pet|
🐿️|chipmunk|animal squirrel|
🦫|beaver|animal dam teeth|
🦔|hedgehog|animal spiny|
🦇|bat|animal vampire|
🐻|bear|animal face grizzly growl honey|
🐻‍❄️|polar bear|animal arctic white|
🐨|koala|animal australia bear down face marsupial under|
🐼|panda|animal bamboo face|
🦥|sloth|lazy slow|
🦦|otter|animal fishing playful|
🦨|skunk|animal stink|
🦘|kangaroo|animal joey jump marsupial|
🦡|badger|animal honey pester|
🐾|paw prints|feet paws print|
🦃|turkey|bird gobble thanksgiving|
🐔|chicken|animal bird ornithology|
🐓|rooster|animal bird ornithology|
🐣|hatching chick|animal baby bird egg|
🐤|baby chick|animal bird ornithology|
🐥|front-facing baby chick|animal bird front-facing newborn ornithology|
🐦|bird|animal ornithology|
🐧|penguin|animal antarctica bird ornithology|
🕊️|dove|bird fly ornithology peace|
🦅|eagle|animal bird ornithology|
🦆|duck|animal bird ornithology|
🦢|swan|animal bird cygnet duckling ornithology ugly|
🦉|owl|animal bird ornithology wise|
🦤|dodo|animal bird extinction large ornithology|
🪶|feather|bird flight light plumage|
🦩|flamingo|animal bird flamboyant ornithology tropical|
🦚|peacock|animal bird colorful ornithology ostentatious peahen pretty proud|
🦜|parrot|animal bird ornithology pirate talk|
🪽|wing|angelic ascend aviation bird fly flying heavenly mythology soar|
🐦‍⬛|black bird|animal beak caw corvid crow ornithology raven rook|
🪿|goose|animal bird duck flock fowl gaggle gander geese honk ornithology silly|
🐦‍🔥|phoenix|ascend ascension emerge fantasy firebird glory immortal rebirth reincarnation reinvent renewal revival revive rise transform|
🐸|frog|animal face|
🐊|crocodile|animal zoo|
🐢|turtle|animal terrapin tortoise|
🦎|lizard|animal reptile|
🐍|snake|animal bearer ophiuchus serpent zodiac|
🐲|dragon face|animal fairy fairytale tale|
🐉|dragon|animal fairy fairytale knights tale|
🦕|sauropod|brachiosaurus brontosaurus dinosaur diplodocus|
🦖|T-Rex|dinosaur t-rex tyrannosaurus|
🐳|spouting whale|animal beach face ocean|
🐋|whale|animal beach ocean|
🐬|dolphin|animal beach flipper ocean|
🫍|orca|marine ocean whale|
🦭|seal|animal lion ocean sea|
🐟|fish|animal dinner fishes fishing pisces zodiac|
🐠|tropical fish|animal fishes|
🐡|blowfish|animal fish|
🦈|shark|animal fish|
🐙|octopus|animal creature ocean|
🐚|spiral shell|animal beach conch sea|
🪸|coral|change climate ocean reef sea|
🪼|jellyfish|animal aquarium burn invertebrate jelly life marine ocean ouch plankton sea sting stinger tentacles|
🦀|crab|cancer zodiac|
🦞|lobster|animal bisque claws seafood|
🦐|shrimp|food shellfish small|
🦑|squid|animal food mollusk|
🦪|oyster|diving pearl|
🐌|snail|animal escargot garden nature slug|
🦋|butterfly|insect pretty|
🐛|bug|animal garden insect|
🐜|ant|animal garden insect|
🐝|honeybee|animal bee bumblebee honey insect nature spring|
🪲|beetle|animal bug insect|
🐞|lady beetle|animal garden insect ladybird ladybug nature|
🦗|cricket|animal bug grasshopper insect orthoptera|
🪳|cockroach|animal insect pest roach|
🕷️|spider|animal insect|
🕸️|spider web||
🦂|scorpion|scorpio scorpius zodiac|
🦟|mosquito|bite disease fever insect malaria pest virus|
🪰|fly|animal disease insect maggot pest rotting|
🪱|worm|animal annelid earthworm parasite|
🦠|microbe|amoeba bacteria science virus|
💐|bouquet|anniversary birthday date flower love plant romance|
🌸|cherry blossom|flower plant spring springtime|
💮|white flower||
🪷|lotus|beauty buddhism calm flower hinduism peace purity serenity|
🏵️|rosette|plant|
🌹|rose|beauty elegant flower love plant red valentine|
🥀|wilted flower|dying|
🌺|hibiscus|flower plant|
🌻|sunflower|flower outdoors plant sun|
🌼|blossom|buttercup dandelion flower plant|
🌷|tulip|blossom flower growth plant|
🪻|hyacinth|bloom bluebonnet flower indigo lavender lilac lupine plant purple shrub snapdragon spring violet|
🌱|seedling|plant sapling sprout young|
🪴|potted plant|decor grow house nurturing pot|
🌲|evergreen tree|christmas forest pine|
🌳|deciduous tree|forest green habitat shedding|
🌴|palm tree|beach plant tropical|
🌵|cactus|desert drought nature plant|
🌾|sheaf of rice|ear grain grains plant|
🌿|herb|leaf plant|
☘️|shamrock|irish plant|
🍀|four leaf clover|4 four-leaf irish lucky plant|
🍁|maple leaf|falling|
🍂|fallen leaf|autumn fall falling|
🍃|leaf fluttering in wind|blow flutter|
🪹|empty nest|branch home nesting|
🪺|nest with eggs|bird branch egg nesting|
🍄|mushroom|fungus toadstool|
🪾|leafless tree|bare barren branches dead drought trunk winter wood|

🍇|grapes|dionysus fruit grape|
🍈|melon|cantaloupe fruit|
🍉|watermelon|fruit|
🍊|tangerine|c citrus fruit nectarine orange vitamin|
🍋|lemon|citrus fruit sour|
🍋‍🟩|lime|acidity citrus cocktail fruit garnish key margarita mojito refreshing salsa sour tangy tequila tropical zest|
🍌|banana|fruit potassium|
🍍|pineapple|colada fruit pina tropical|
🥭|mango|food fruit tropical|
🍎|red apple|diet food fruit health ripe|
🍏|green apple|fruit|
🍐|pear|fruit|
🍑|peach|fruit|
🍒|cherries|berries cherry fruit red|
🍓|strawberry|berry fruit|
🫐|blueberries|berries berry bilberry blue blueberry food fruit|
🥝|kiwi fruit|food|
🍅|tomato|food fruit vegetable|
🫒|olive|food|
🥥|coconut|colada palm piña|
🥑|avocado|food fruit|
🍆|eggplant|aubergine vegetable|
🥔|potato|food vegetable|
🥕|carrot|food vegetable|
🌽|ear of corn|crops farm maize maze|
🌶️|hot pepper||
🫑|bell pepper|capsicum food vegetable|
🥒|cucumber|food pickle vegetable|
🥬|leafy green|bok burgers cabbage choy kale lettuce salad|
🥦|broccoli|cabbage wild|
🧄|garlic|flavoring|
🧅|onion|flavoring|
🥜|peanuts|food nut peanut vegetable|
🫘|beans|food kidney legume small|
🌰|chestnut|almond plant|
🫚|ginger root|beer health herb natural spice|
🫛|pea pod|beans beanstalk edamame legume soybean vegetable veggie|
🍄‍🟫|brown mushroom|food fungi fungus nature pizza portobello shiitake shroom spore sprout toppings truffle vegetable vegetarian veggie|
🫜|root vegetable|beet food garden radish salad turnip vegetarian|
🍞|bread|carbs food grain loaf restaurant toast wheat|
🥐|croissant|bread breakfast crescent food french roll|
🥖|baguette bread|food french|
🫓|flatbread|arepa bread food gordita lavash naan pita|
🥨|pretzel|convoluted twisted|
🥯|bagel|bakery bread breakfast schmear|
🥞|pancakes|breakfast crêpe food hotcake pancake|
🧇|waffle|breakfast indecisive iron|
🧀|cheese wedge||
🍖|meat on bone||
🍗|poultry leg|bone chicken drumstick hungry turkey|
🥩|cut of meat|chop lambchop porkchop red steak|
🥓|bacon|breakfast food meat|
🍔|hamburger|burger eat fast food hungry|
🍟|french fries|fast food|
🍕|pizza|cheese food hungry pepperoni slice|
🌭|hot dog|frankfurter hotdog sausage|
🥪|sandwich|bread|
🌮|taco|mexican|
🌯|burrito|mexican wrap|
🫔|tamale|food mexican pamonha wrapped|
🥙|stuffed flatbread|falafel food gyro kebab|
🧆|falafel|chickpea meatball|
🥚|egg|breakfast food|
🍳|cooking|breakfast easy egg fry frying over pan restaurant side sunny up|
🥘|shallow pan of food|casserole paella|
🍲|pot of food|soup stew|
🫕|fondue|cheese chocolate food melted pot ski|
🥣|bowl with spoon|breakfast cereal congee oatmeal porridge|
🥗|green salad|food|
🍿|popcorn|corn movie pop|
🧈|butter|dairy|
🧂|salt|condiment flavor mad salty shaker taste upset|
🥫|canned food|can|
🍱|bento box|food|
🍘|rice cracker|food|
🍙|rice ball|food japanese|
🍚|cooked rice|food|
🍛|curry rice|food|
🍜|steaming bowl|chopsticks food noodle pho ramen soup|
🍝|spaghetti|food meatballs pasta restaurant|
🍠|roasted sweet potato|food|
🍢|oden|food kebab restaurant seafood skewer stick|
🍣|sushi|food|
🍤|fried shrimp|prawn tempura|
🍥|fish cake with swirl|food pastry restaurant|
🥮|moon cake|autumn festival yuèbǐng|
🍡|dango|dessert japanese skewer stick sweet|
🥟|dumpling|empanada gyōza jiaozi pierogi potsticker|
🥠|fortune cookie|prophecy|
🥡|takeout box|chopsticks delivery food oyster pail|
🍦|soft ice cream|dessert food icecream restaurant serve sweet|
🍧|shaved ice|dessert restaurant sweet|
🍨|ice cream|dessert food restaurant sweet|
🍩|doughnut|breakfast dessert donut food sweet|
🍪|cookie|chip chocolate dessert sweet|
🎂|birthday cake|bday celebration dessert happy pastry sweet|
🍰|shortcake|cake dessert pastry slice sweet|
🧁|cupcake|bakery dessert sprinkles sugar sweet treat|
🥧|pie|apple filling fruit meat pastry pumpkin slice|
🍫|chocolate bar|candy dessert halloween sweet tooth|
🍬|candy|cavities dessert halloween restaurant sweet tooth wrapper|
🍭|lollipop|candy dessert food restaurant sweet|
🍮|custard|dessert pudding sweet|
🍯|honey pot|barrel bear food honeypot jar sweet|
🍼|baby bottle|babies birth born drink infant milk newborn|
🥛|glass of milk|drink|
☕|hot beverage|cafe caffeine chai coffee drink morning steaming tea|
🫖|teapot|brew drink food pot tea|
🍵|teacup without handle|beverage cup drink oolong tea|
🍶|sake|bar beverage bottle cup drink restaurant|
🍾|bottle with popping cork|bar drink|
🍷|wine glass|alcohol bar beverage booze club drink drinking drinks restaurant|
🍸|cocktail glass|alcohol bar booze club drink drinking drinks mad martini men|
🍹|tropical drink|alcohol bar booze club cocktail drinking drinks drunk mai party tai tropics|
🍺|beer mug|alcohol ale bar booze drink drinking drinks octoberfest oktoberfest pint stein summer|
🍻|clinking beer mugs|alcohol bar booze bottoms cheers clink drinking drinks|
🥂|clinking glasses|celebrate clink drink glass|
🥃|tumbler glass|liquor scotch shot whiskey whisky|
🫗|pouring liquid|accident drink empty glass oops pour spill water|
🥤|cup with straw|drink juice malt soda soft water|
🧋|bubble tea|boba food milk pearl|
🧃|beverage box|juice straw sweet|
🧉|mate|drink|
🧊|ice|cold cube iceberg|
🥢|chopsticks|hashi jeotgarak kuaizi|
🍽️|fork and knife with plate|cooking dinner eat|
🍴|fork and knife|breakfast breaky cooking cutlery delicious dinner eat feed food hungry lunch restaurant yum yummy|
🥄|spoon|eat tableware|
🔪|kitchen knife|chef cooking hocho tool weapon|
🫙|jar|condiment container empty nothing sauce store|
🏺|amphora|aquarius cooking drink jug tool weapon zodiac|

🌍|globe showing Europe-Africa|earth europe-africa world|
🌎|globe showing Americas|earth world|
🌏|globe showing Asia-Australia|asia-australia earth world|
🌐|globe with meridians|earth internet web world worldwide|
🗺️|world map||
🗾|map of Japan||
🧭|compass|direction magnetic navigation orienteering|
🏔️|snow-capped mountain|cold snow-capped|
⛰️|mountain||
🛘|landslide|avalanche danger disaster earthquake mountain mudslide rocks|
🌋|volcano|eruption mountain nature|
🗻|mount fuji|mountain nature|
🏕️|camping||
🏖️|beach with umbrella||
🏜️|desert||
🏝️|desert island||
🏞️|national park||
🏟️|stadium||
🏛️|classical building||
🏗️|building construction|crane|
🧱|brick|bricks clay mortar wall|
🪨|rock|boulder heavy solid stone tough|
🪵|wood|log lumber timber|
🛖|hut|home house roundhouse shelter yurt|
🏘️|houses|house|
🏚️|derelict house|home|
🏠|house|building country heart home ranch settle simple suburban suburbia where|
🏡|house with garden|building country heart home ranch settle simple suburban suburbia where|
🏢|office building|city cubical job|
🏣|Japanese post office|building|
🏤|post office|building european|
🏥|hospital|building doctor medicine|
🏦|bank|building|
🏨|hotel|building|
🏩|love hotel|building|
🏪|convenience store|24 building hours|
🏫|school|building|
🏬|department store|building|
🏭|factory|building|
🏯|Japanese castle|building|
🏰|castle|building european|
💒|wedding|chapel hitched nuptials romance|
🗼|Tokyo tower||
🗽|Statue of Liberty|new ny nyc york|
⛪|church|bless chapel christian cross religion|
🕌|mosque|islam masjid muslim religion|
🛕|hindu temple||
🕍|synagogue|jew jewish judaism religion temple|
⛩️|shinto shrine|religion|
🕋|kaaba|hajj islam muslim religion umrah|
⛲|fountain||
⛺|tent|camping|
🌁|foggy|fog|
🌃|night with stars|star|
🏙️|cityscape|city|
🌄|sunrise over mountains|morning sun|
🌅|sunrise|morning nature sun|
🌆|cityscape at dusk|building city evening landscape sun sunset|
🌇|sunset|building dusk sun|
🌉|bridge at night||
♨️|hot springs|hotsprings steaming|
🎠|carousel horse|entertainment|
🛝|playground slide|amusement park play playing sliding theme|
🎡|ferris wheel|amusement park theme|
🎢|roller coaster|amusement park theme|
💈|barber pole|cut fresh haircut shave|
🎪|circus tent||
🚂|locomotive|caboose engine railway steam train trains travel|
🚃|railway car|electric train tram travel trolleybus|
🚄|high-speed train|high-speed railway shinkansen|
🚅|bullet train|high-speed nose railway shinkansen speed travel|
🚆|train|arrived choo railway|
🚇|metro|subway travel|
🚈|light rail|arrived monorail railway|
🚉|station|railway train|
🚊|tram|trolleybus|
🚝|monorail|vehicle|
🚞|mountain railway|car trip|
🚋|tram car|bus trolley trolleybus|
🚌|bus|school vehicle|
🚍|oncoming bus|cars|
🚎|trolleybus|bus tram trolley|
🚐|minibus|bus drive van vehicle|
🚑|ambulance|emergency vehicle|
🚒|fire engine|truck|
🚓|police car|5–0 cops patrol|
🚔|oncoming police car||
🚕|taxi|cab cabbie car drive vehicle yellow|
🚖|oncoming taxi|cab cabbie cars drove hail yellow|
🚗|automobile|car driving vehicle|
🚘|oncoming automobile|car cars drove vehicle|
🚙|sport utility vehicle|car drive recreational sportutility|
🛻|pickup truck|automobile car flatbed pick-up transportation|
🚚|delivery truck|car drive vehicle|
🚛|articulated lorry|car drive move semi truck vehicle|
🚜|tractor|vehicle|
🏎️|racing car|zoom|
🏍️|motorcycle|racing|
🛵|motor scooter||
🦽|manual wheelchair|accessibility|
🦼|motorized wheelchair|accessibility|
🛺|auto rickshaw|tuk|
🚲|bicycle|bike class cycle cycling cyclist gang ride spin spinning|
🛴|kick scooter||
🛹|skateboard|board skate skater wheels|
🛼|roller skate|blades skates sport|
🚏|bus stop|busstop|
🛣️|motorway|highway road|
🛤️|railway track|train|
🛢️|oil drum||
⛽|fuel pump|diesel fuelpump gas gasoline station|
🛞|wheel|car circle tire turn vehicle|
🚨|police car light|alarm alert beacon emergency revolving siren|
🚥|horizontal traffic light|intersection signal stop stoplight|
🚦|vertical traffic light|drove intersection signal stop stoplight|
🛑|stop sign|octagonal|
🚧|construction|barrier|
⚓|anchor|ship tool|
🛟|ring buoy|float life lifesaver preserver rescue safety save saver swim|
⛵|sailboat|boat resort sailing sea yacht|
🛶|canoe|boat|
🚤|speedboat|billionaire boat lake luxury millionaire summer travel|
🛳️|passenger ship||
⛴️|ferry|boat passenger|
🛥️|motor boat|motorboat|
🚢|ship|boat passenger travel|
✈️|airplane|aeroplane fly flying jet plane travel|
🛩️|small airplane|aeroplane plane|
🛫|airplane departure|aeroplane check-in departures plane|
🛬|airplane arrival|aeroplane arrivals arriving landing plane|
🪂|parachute|hang-glide parasail skydive|
💺|seat|chair|
🚁|helicopter|copter roflcopter travel vehicle|
🚟|suspension railway||
🚠|mountain cableway|cable gondola lift ski|
🚡|aerial tramway|cable car gondola ropeway|
🛰️|satellite|space|
🚀|rocket|launch rockets space travel|
🛸|flying saucer|aliens extra terrestrial ufo|
🛎️|bellhop bell|hotel|
🧳|luggage|bag packing roller suitcase travel|
⌛|hourglass done|sand time timer|
⏳|hourglass not done|flowing hours sand timer waiting yolo|
⌚|watch|clock time|
⏰|alarm clock|hours hrs late time waiting|
⏱️|stopwatch|clock time|
⏲️|timer clock||
🕰️|mantelpiece clock|time|
🕛|twelve o’clock|12 12:00 clock time|
🕧|twelve-thirty|12 12:30 30 clock time|
🕐|one o’clock|1 1:00 clock time|
🕜|one-thirty|1 1:30 30 clock time|
🕑|two o’clock|2 2:00 clock time|
🕝|two-thirty|2 2:30 30 clock time|
🕒|three o’clock|3 3:00 clock time|
🕞|three-thirty|3 30 3:30 clock time|
🕓|four o’clock|4 4:00 clock time|
🕟|four-thirty|30 4 4:30 clock time|
🕔|five o’clock|5 5:00 clock time|
🕠|five-thirty|30 5 5:30 clock time|
🕕|six o’clock|6 6:00 clock time|
🕡|six-thirty|30 6 6:30 clock|
🕖|seven o’clock|0 7 7:00 clock|
🕢|seven-thirty|30 7 7:30 clock|
🕗|eight o’clock|8 8:00 clock time|
🕣|eight-thirty|30 8 8:30 clock time|
🕘|nine o’clock|9 9:00 clock time|
🕤|nine-thirty|30 9 9:30 clock time|
🕙|ten o’clock|0 10 10:00 clock|
🕥|ten-thirty|10 10:30 30 clock time|
🕚|eleven o’clock|11 11:00 clock time|
🕦|eleven-thirty|11 11:30 30 clock time|
🌑|new moon|dark space|
🌒|waxing crescent moon|dreams space|
🌓|first quarter moon|space|
🌔|waxing gibbous moon|space|
🌕|full moon|space|
🌖|waning gibbous moon|space|
🌗|last quarter moon|space|
🌘|waning crescent moon|space|
🌙|crescent moon|ramadan space|
🌚|new moon face|space|
🌛|first quarter moon face|space|
🌜|last quarter moon face|dreams|
🌡️|thermometer|weather|
☀️|sun|bright rays space sunny weather|
🌝|full moon face|bright|
🌞|sun with face|beach bright day heat shine sunny sunshine weather|
🪐|ringed planet|saturn saturnine|
⭐|star|astronomy medium stars white|
🌟|glowing star|glittery glow night shining sparkle win|
🌠|shooting star|falling night space|
🌌|milky way|space|
☁️|cloud|weather|
⛅|sun behind cloud|cloudy weather|
⛈️|cloud with lightning and rain|thunder thunderstorm|
🌤️|sun behind small cloud|weather|
🌥️|sun behind large cloud|weather|
🌦️|sun behind rain cloud|weather|
🌧️|cloud with rain|weather|
🌨️|cloud with snow|cold weather|
🌩️|cloud with lightning|weather|
🌪️|tornado|cloud weather whirlwind|
🌫️|fog|cloud weather|
🌬️|wind face|blow cloud|
🌀|cyclone|dizzy hurricane twister typhoon weather|
🌈|rainbow|gay genderqueer glbt glbtq lesbian lgbt lgbtq lgbtqia nature pride queer rain trans transgender weather|
🌂|closed umbrella|clothing rain|
☂️|umbrella|clothing rain|
☔|umbrella with rain drops|clothing drop weather|
⛱️|umbrella on ground|rain sun|
⚡|high voltage|danger electric electricity lightning nature thunder thunderbolt zap|
❄️|snowflake|cold snow weather|
☃️|snowman|cold man snow|
⛄|snowman without snow|cold man|
☄️|comet|space|
🔥|fire|af burn flame hot lit litaf tool|
💧|droplet|cold comic drop nature sad sweat tear water weather|
🌊|water wave|nature ocean surf surfer surfing|

🎃|jack-o-lantern|celebration halloween pumpkin|
🎄|Christmas tree|celebration|
🎆|fireworks|boom celebration entertainment yolo|
🎇|sparkler|boom celebration fireworks sparkle|
🧨|firecracker|dynamite explosive fire fireworks light pop popping spark|
✨|sparkles|* magic sparkle star|
🎈|balloon|birthday celebrate celebration|
🎉|party popper|awesome birthday celebrate celebration excited hooray tada woohoo|
🎊|confetti ball|celebrate celebration party woohoo|
🎋|tanabata tree|banner celebration japanese|
🎍|pine decoration|bamboo celebration japanese plant|
🎎|Japanese dolls|celebration doll festival|
🎏|carp streamer|celebration|
🎐|wind chime|bell celebration|
🎑|moon viewing ceremony|celebration|
🧧|red envelope|gift good hóngbāo lai luck money see|
🎀|ribbon|celebration|
🎁|wrapped gift|birthday bow box celebration christmas present surprise|
🎗️|reminder ribbon|celebration|
🎟️|admission tickets|ticket|
🎫|ticket|admission stub|
🎖️|military medal|award celebration|
🏆|trophy|champion champs prize slay sport victory win winning|
🏅|sports medal|award gold winner|
🥇|1st place medal|first gold|
🥈|2nd place medal|second silver|
🥉|3rd place medal|bronze third|
⚽|soccer ball|football futbol sport|
⚾|baseball|ball sport|
🥎|softball|ball glove sports underarm|
🏀|basketball|ball hoop sport|
🏐|volleyball|ball game|
🏈|american football|ball bowl sport super|
🏉|rugby football|ball sport|
🎾|tennis|ball racquet sport|
🥏|flying disc|ultimate|
🎳|bowling|ball game sport strike|
🏏|cricket game|ball bat|
🏑|field hockey|ball game stick|
🏒|ice hockey|game puck stick|
🥍|lacrosse|ball goal sports stick|
🏓|ping pong|ball bat game paddle pingpong table tennis|
🏸|badminton|birdie game racquet shuttlecock|
🥊|boxing glove||
🥋|martial arts uniform|judo karate taekwondo|
🥅|goal net||
⛳|flag in hole|golf sport|
⛸️|ice skate|skating|
🎣|fishing pole|entertainment fish sport|
🤿|diving mask|scuba snorkeling|
🎽|running shirt|athletics sash|
🎿|skis|ski snow sport|
🛷|sled|luge sledge sleigh snow toboggan|
🥌|curling stone|game rock|
🎯|bullseye|bull dart direct entertainment game hit target|
🪀|yo-yo|fluctuate toy|
🪁|kite|fly soar|
🔫|water pistol|gun handgun revolver tool weapon|
🎱|pool 8 ball|8ball billiard eight game|
🔮|crystal ball|fairy fairytale fantasy fortune future magic tale tool|
🪄|magic wand|magician witch wizard|
🎮|video game|controller entertainment|
🕹️|joystick|game video videogame|
🎰|slot machine|casino gamble gambling game slots|
🎲|game die|dice entertainment|
🧩|puzzle piece|clue interlocking jigsaw|
🧸|teddy bear|plaything plush stuffed toy|
🪅|piñata|candy celebrate celebration cinco de festive mayo party pinada pinata|
🪩|mirror ball|dance disco glitter party|
🪆|nesting dolls|babooshka baboushka babushka doll matryoshka russia|
♠️|spade suit|card game|
♥️|heart suit|card emotion game hearts|
♦️|diamond suit|card game|
♣️|club suit|card clubs game|
♟️|chess pawn|dupe expendable|
🃏|joker|card game wildcard|
🀄|mahjong red dragon|game|
🎴|flower playing cards|card game japanese|
🎭|performing arts|actor actress art entertainment mask theater theatre thespian|
🖼️|framed picture|art frame museum painting|
🎨|artist palette|art artsy arty colorful creative entertainment museum painter painting|
🧵|thread|needle sewing spool string|
🪡|sewing needle|embroidery sew stitches sutures tailoring thread|
🧶|yarn|ball crochet knit|
🪢|knot|cord rope tangled tie twine twist|

👓|glasses|clothing eye eyeglasses eyewear|
🕶️|sunglasses|dark eye eyewear glasses|
🥽|goggles|dive eye protection scuba swimming welding|
🥼|lab coat|clothes doctor dr experiment jacket scientist white|
🦺|safety vest|emergency|
👔|necktie|clothing employed serious shirt tie|
👕|t-shirt|blue casual clothes clothing collar dressed shopping tshirt weekend|
👖|jeans|blue casual clothes clothing denim dressed pants shopping trousers weekend|
🧣|scarf|bundle cold neck up|
🧤|gloves|hand|
🧥|coat|brr bundle cold jacket up|
🧦|socks|stocking|
👗|dress|clothes clothing dressed fancy shopping|
👘|kimono|clothing comfortable|
🥻|sari|clothing dress|
🩱|one-piece swimsuit|bathing one-piece suit|
🩲|briefs|bathing one-piece suit swimsuit underwear|
🩳|shorts|bathing pants suit swimsuit underwear|
👙|bikini|bathing beach clothing pool suit swim|
👚|woman’s clothes|blouse clothing collar dress dressed lady shirt shopping woman|
🪭|folding hand fan|clack clap cool cooling dance flirt flutter hot shy|
👛|purse|clothes clothing coin dress fancy handbag shopping|
👜|handbag|bag clothes clothing dress lady purse shopping|
👝|clutch bag|clothes clothing dress handbag pouch purse|
🛍️|shopping bags|bag hotel|
🎒|backpack|backpacking bag bookbag education rucksack satchel school|
🩴|thong sandal|beach flip flop sandals shoe thongs zōri|
👞|man’s shoe|brown clothes clothing feet foot kick man shoes shopping|
👟|running shoe|athletic clothes clothing fast kick shoes shopping sneaker tennis|
🥾|hiking boot|backpacking brown camping outdoors shoe|
🥿|flat shoe|ballet comfy flats slip-on slipper|
👠|high-heeled shoe|clothes clothing dress fashion heel heels high-heeled shoes shopping stiletto woman|
👡|woman’s sandal|clothing shoe woman|
🩰|ballet shoes|dance|
👢|woman’s boot|clothes clothing dress shoe shoes shopping woman|
🪮|hair pick|afro comb groom|
👑|crown|clothing family king medieval queen royal royalty win|
👒|woman’s hat|clothes clothing garden hats party woman|
🎩|top hat|clothes clothing fancy formal magic tophat|
🎓|graduation cap|celebration clothing education hat scholar|
🧢|billed cap|baseball bent dad hat|
🪖|military helmet|army soldier war warrior|
⛑️|rescue worker’s helmet|aid cross face hat|
📿|prayer beads|clothing necklace religion|
💄|lipstick|cosmetics date makeup|
💍|ring|diamond engaged engagement married romance shiny sparkling wedding|
💎|gem stone|diamond engagement jewel money romance wedding|
🔇|muted speaker|mute quiet silent sound|
🔈|speaker low volume|soft sound|
🔉|speaker medium volume|sound|
🔊|speaker high volume|loud music sound|
📢|loudspeaker|address communication loud public sound|
📣|megaphone|cheering sound|
📯|postal horn|post|
🔔|bell|break church sound|
🔕|bell with slash|forbidden mute no not prohibited quiet silent sound|
🎼|musical score|music note|
🎵|musical note|music sound|
🎶|musical notes|music note sound|
🎙️|studio microphone|mic music|
🎚️|level slider|music|
🎛️|control knobs|music|
🎤|microphone|karaoke mic music sing sound|
🎧|headphone|earbud sound|
📻|radio|entertainment tbt video|
🎷|saxophone|instrument music sax|
🎺|trumpet|instrument music|
🪊|trombone|brass instrument jazz music sad slide|
🪗|accordion|box concertina instrument music squeeze squeezebox|
🎸|guitar|instrument music strat|
🎹|musical keyboard|instrument music piano|
🎻|violin|instrument music|
🪕|banjo|music stringed|
🥁|drum|drumsticks music|
🪘|long drum|beat conga instrument rhythm|
🪇|maracas|cha dance instrument music party percussion rattle shake shaker|
🪈|flute|band fife flautist instrument marching music orchestra piccolo pipe recorder woodwind|
🪉|harp|cupid instrument love music orchestra|
📱|mobile phone|cell communication telephone|
📲|mobile phone with arrow|build call cell communication receive telephone|
☎️|telephone|phone|
📞|telephone receiver|communication phone voip|
📟|pager|communication|
📠|fax machine|communication|
🔋|battery||
🪫|low battery|drained electronic energy power|
🔌|electric plug|electricity|
💻|laptop|computer office pc personal|
🖥️|desktop computer|monitor|
🖨️|printer|computer|
⌨️|keyboard|computer|
🖱️|computer mouse||
🖲️|trackball|computer|
💽|computer disk|minidisk optical|
💾|floppy disk|computer|
💿|optical disk|blu-ray cd computer dvd|
📀|dvd|blu-ray cd computer disk optical|
🧮|abacus|calculation calculator|
🎥|movie camera|bollywood cinema film hollywood record|
🎞️|film frames|cinema movie|
📽️|film projector|cinema movie video|
🎬|clapper board|action movie|
📺|television|tv video|
📷|camera|photo selfie snap tbt trip video|
📸|camera with flash|video|
📹|video camera|camcorder tbt|
📼|videocassette|old school tape vcr vhs video|
🔍|magnifying glass tilted left|lab left-pointing science search tool|
🔎|magnifying glass tilted right|contact lab right-pointing science search tool|
🕯️|candle|light|
💡|light bulb|comic electric idea|
🔦|flashlight|electric light tool torch|
🏮|red paper lantern|bar light restaurant|
🪔|diya lamp|light oil|
📔|notebook with decorative cover|book decorated education school writing|
📕|closed book|education|
📖|open book|education fantasy knowledge library novels reading|
📗|green book|education fantasy library reading|
📘|blue book|education fantasy library reading|
📙|orange book|education fantasy library reading|
📚|books|book education fantasy knowledge library novels reading school study|
📓|notebook||
📒|ledger|notebook|
📃|page with curl|document paper|
📜|scroll|paper|
📄|page facing up|document paper|
📰|newspaper|communication news paper|
🗞️|rolled-up newspaper|news paper rolled-up|
📑|bookmark tabs|mark marker|
🔖|bookmark|mark|
🏷️|label|tag|
🪙|coin|dollar euro gold metal money rich silver treasure|
💰|money bag|bank bet billion cash cost dollar gold million moneybag paid paying pot rich win|
🪎|treasure chest|gem gold jewels loot money prize silver valuables wealth|
💴|yen banknote|bank bill currency money note|
💵|dollar banknote|bank bill currency money note|
💶|euro banknote|100 bank bill currency money note rich|
💷|pound banknote|bank bill billion cash currency money note pounds|
💸|money with wings|bank banknote bill billion cash dollar fly million note pay|
💳|credit card|bank cash charge money pay|
🧾|receipt|accounting bookkeeping evidence invoice proof|
💹|chart increasing with yen|bank currency graph growth market money rise trend upward|
✉️|envelope|e-mail email letter|
📧|e-mail|email letter|
📨|incoming envelope|delivering e-mail email letter mail receive sent|
📩|envelope with arrow|communication down e-mail email letter mail outgoing send sent|
📤|outbox tray|box email letter mail sent|
📥|inbox tray|box email letter mail receive zero|
📦|package|box communication delivery parcel shipping|
📫|closed mailbox with raised flag|communication mail postbox|
📪|closed mailbox with lowered flag|mail postbox|
📬|open mailbox with raised flag|mail postbox|
📭|open mailbox with lowered flag|mail postbox|
📮|postbox|mail mailbox|
🗳️|ballot box with ballot||
✏️|pencil||
✒️|black nib|pen|
🖋️|fountain pen||
🖊️|pen|ballpoint|
🖌️|paintbrush|painting|
🖍️|crayon||
📝|memo|communication media notes pencil|
💼|briefcase|office|
📁|file folder||
📂|open file folder||
🗂️|card index dividers||
📅|calendar|date|
📆|tear-off calendar|tear-off|
🗒️|spiral notepad|note pad|
🗓️|spiral calendar|pad|
📇|card index|old rolodex school|
📈|chart increasing|data graph growth right trend up upward|
📉|chart decreasing|data down downward graph negative trend|
📊|bar chart|data graph|
📋|clipboard|do list notes|
📌|pushpin|collage pin|
📍|round pushpin|location map pin|
📎|paperclip||
🖇️|linked paperclips|link paperclip|
📏|straight ruler|angle edge math straightedge|
📐|triangular ruler|angle math rule set slide triangle|
✂️|scissors|cut cutting paper tool|
🗃️|card file box||
🗄️|file cabinet|filing paper|
🗑️|wastebasket|can garbage trash waste|
🔒|locked|closed lock private|
🔓|unlocked|cracked lock open unlock|
🔏|locked with pen|ink lock nib privacy|
🔐|locked with key|bike closed lock secure|
🔑|key|keys lock major password unlock|
🗝️|old key|clue lock|
🔨|hammer|home improvement repairs tool|
🪓|axe|ax chop hatchet split wood|
⛏️|pick|hammer mining tool|
⚒️|hammer and pick|tool|
🛠️|hammer and wrench|spanner tool|
🗡️|dagger|knife weapon|
⚔️|crossed swords|weapon|
💣|bomb|boom comic dangerous explosion hot|
🪃|boomerang|rebound repercussion weapon|
🏹|bow and arrow|archer archery sagittarius tool weapon zodiac|
🛡️|shield|weapon|
🪚|carpentry saw|carpenter cut lumber tool trim|
🔧|wrench|home improvement spanner tool|
🪛|screwdriver|flathead handy screw tool|
🔩|nut and bolt|home improvement tool|
⚙️|gear|cog cogwheel tool|
🗜️|clamp|compress tool vice|
⚖️|balance scale|justice libra scales tool weight zodiac|
🦯|white cane|accessibility blind probing|
🔗|link|links|
⛓️‍💥|broken chain|break breaking cuffs freedom|
⛓️|chains|chain|
🪝|hook|catch crook curve ensnare point selling|
🧰|toolbox|box chest mechanic red tool|
🧲|magnet|attraction horseshoe magnetic negative positive shape u|
🪜|ladder|climb rung step|
🪏|shovel|bury dig garden hole plant scoop snow spade|
⚗️|alembic|chemistry tool|
🧪|test tube|chemist chemistry experiment lab science|
🧫|petri dish|bacteria biologist biology culture lab|
🧬|dna|biologist evolution gene genetics life|
🔬|microscope|experiment lab science tool|
🔭|telescope|contact extraterrestrial science tool|
📡|satellite antenna|aliens contact dish science|
💉|syringe|doctor flu medicine needle shot sick tool vaccination|
🩸|drop of blood|bleed donation injury medicine menstruation|
💊|pill|doctor drugs medicated medicine pills sick vitamin|
🩹|adhesive bandage||
🩼|crutch|aid cane disability help hurt injured mobility stick|
🩺|stethoscope|doctor heart medicine|
🩻|x-ray|bones doctor medical skeleton skull xray|
🚪|door|back closet front|
🛗|elevator|accessibility hoist lift|
🪞|mirror|makeup reflection reflector speculum|
🪟|window|air frame fresh opening transparent view|
🛏️|bed|hotel sleep|
🛋️|couch and lamp|hotel|
🪑|chair|seat sit|
🚽|toilet|bathroom|
🪠|plunger|cup force plumber poop suction toilet|
🚿|shower|water|
🛁|bathtub|bath|
🪤|mouse trap|bait cheese lure mousetrap snare|
🪒|razor|sharp shave|
🧴|lotion bottle|moisturizer shampoo sunscreen|
🧷|safety pin|diaper punk rock|
🧹|broom|cleaning sweeping witch|
🧺|basket|farming laundry picnic|
🧻|roll of paper|toilet towels|
🪣|bucket|cask pail vat|
🧼|soap|bar bathing clean cleaning lather soapdish|
🫧|bubbles|bubble burp clean floating pearl soap underwater|
🪥|toothbrush|bathroom brush clean dental hygiene teeth toiletry|
🧽|sponge|absorbing cleaning porous soak|
🧯|fire extinguisher|extinguish quench|
🛒|shopping cart|trolley|
🚬|cigarette|smoking|
⚰️|coffin|dead death vampire|
🪦|headstone|cemetery dead grave graveyard memorial rip tomb tombstone|
⚱️|funeral urn|ashes death|
🧿|nazar amulet|bead blue charm evil-eye talisman|
🪬|hamsa|amulet fatima fortune guide hand mary miriam palm protect protection|
🗿|moai|face moyai statue stoneface travel|
🪧|placard|card demonstration notice picket plaque protest sign|
🪪|identification card|credentials document id license security|

🏧|ATM sign|automated bank cash money teller|
🚮|litter in bin sign|litterbin|
🚰|potable water|drinking|
♿|wheelchair symbol|access handicap|
🚹|men’s room|bathroom lavatory man restroom toilet wc|
🚺|women’s room|bathroom lavatory restroom toilet wc woman|
🚻|restroom|bathroom lavatory toilet wc|
🚼|baby symbol|changing|
🚾|water closet|bathroom lavatory restroom toilet wc|
🛂|passport control||
🛃|customs|packing|
🛄|baggage claim|arrived bags case checked journey packing plane ready travel trip|
🛅|left luggage|baggage case locker|
⚠️|warning|caution|
🚸|children crossing|child pedestrian traffic|
⛔|no entry|do fail forbidden not pass prohibited traffic|
🚫|prohibited|entry forbidden no not smoke|
🚳|no bicycles|bicycle bike forbidden not prohibited|
🚭|no smoking|forbidden not prohibited smoke|
🚯|no littering|forbidden litter not prohibited|
🚱|non-potable water|dry non-drinking non-potable prohibited|
🚷|no pedestrians|forbidden not pedestrian prohibited|
📵|no mobile phones|cell forbidden not phone prohibited telephone|
🔞|no one under eighteen|18 age forbidden not prohibited restriction underage|
☢️|radioactive|sign|
☣️|biohazard|sign|
⬆️|up arrow|cardinal direction north|
↗️|up-right arrow|direction intercardinal northeast up-right|
➡️|right arrow|cardinal direction east|
↘️|down-right arrow|direction down-right intercardinal southeast|
⬇️|down arrow|cardinal direction south|
↙️|down-left arrow|direction down-left intercardinal southwest|
⬅️|left arrow|cardinal direction west|
↖️|up-left arrow|direction intercardinal northwest up-left|
↕️|up-down arrow|up-down|
↔️|left-right arrow|left-right|
↩️|right arrow curving left||
↪️|left arrow curving right||
⤴️|right arrow curving up||
⤵️|right arrow curving down||
🔃|clockwise vertical arrows|arrow refresh reload|
🔄|counterclockwise arrows button|again anticlockwise arrow deja refresh rewindershins vu|
🔙|BACK arrow||
🔚|END arrow||
🔛|ON! arrow|mark|
🔜|SOON arrow|brb omw|
🔝|TOP arrow|homie up|
🛐|place of worship|pray religion|
⚛️|atom symbol|atheist|
🕉️|om|hindu religion|
✡️|star of David|jew jewish judaism religion|
☸️|wheel of dharma|buddhist religion|
☯️|yin yang|difficult lives religion tao taoist total yinyang|
✝️|latin cross|christ christian religion|
☦️|orthodox cross|christian religion|
☪️|star and crescent|islam muslim ramadan religion|
☮️|peace symbol|healing peaceful|
🕎|menorah|candelabrum candlestick hanukkah jewish judaism religion|
🔯|dotted six-pointed star|fortune jewish judaism six-pointed|
🪯|khanda|deg fateh khalsa religion sikh sikhism tegh|
♈|Aries|horoscope ram zodiac|
♉|Taurus|bull horoscope ox zodiac|
♊|Gemini|horoscope twins zodiac|
♋|Cancer|crab horoscope zodiac|
♌|Leo|horoscope lion zodiac|
♍|Virgo|horoscope zodiac|
♎|Libra|balance horoscope justice scales zodiac|
♏|Scorpio|horoscope scorpion scorpius zodiac|
♐|Sagittarius|archer horoscope zodiac|
♑|Capricorn|goat horoscope zodiac|
♒|Aquarius|bearer horoscope water zodiac|
♓|Pisces|fish horoscope zodiac|
⛎|Ophiuchus|bearer serpent snake zodiac|
🔀|shuffle tracks button|arrow crossed|
🔁|repeat button|arrow clockwise|
🔂|repeat single button|arrow clockwise once|
▶️|play button|arrow right triangle|
⏩|fast-forward button|arrow double fast-forward|
⏭️|next track button|arrow scene triangle|
⏯️|play or pause button|arrow right triangle|
◀️|reverse button|arrow left triangle|
⏪|fast reverse button|arrow double rewind|
⏮️|last track button|arrow previous scene triangle|
🔼|upwards button|arrow red up|
⏫|fast up button|arrow double|
🔽|downwards button|arrow down red|
⏬|fast down button|arrow double|
⏸️|pause button|bar double vertical|
⏹️|stop button|square|
⏺️|record button|circle|
⏏️|eject button||
🎦|cinema|camera film movie|
🔅|dim button|brightness low|
🔆|bright button|brightness light|
📶|antenna bars|bar cell communication mobile phone signal telephone|
🛜|wireless|broadband computer connectivity hotspot internet network router smartphone wi-fi wifi wlan|
📳|vibration mode|cell communication mobile phone telephone|
📴|mobile phone off|cell telephone|
♀️|female sign|woman|
♂️|male sign|man|
⚧️|transgender symbol||
✖️|multiply|cancel multiplication sign x ×|
➕|plus|+|
➖|minus|- heavy math sign −|
➗|divide|division heavy math sign ÷|
🟰|heavy equals sign|answer equal equality math|
♾️|infinity|forever unbounded universal|
‼️|double exclamation mark|! !! bangbang punctuation|
⁉️|exclamation question mark|! !? ? interrobang punctuation|
❓|red question mark|? punctuation|
❔|white question mark|? outlined punctuation|
❕|white exclamation mark|! outlined punctuation|
❗|red exclamation mark|! punctuation|
〰️|wavy dash|punctuation|
💱|currency exchange|bank money|
💲|heavy dollar sign|billion cash charge currency million money pay|
⚕️|medical symbol|aesculapius medicine staff|
♻️|recycling symbol|recycle|
⚜️|fleur-de-lis|knights|
🔱|trident emblem|anchor poseidon ship tool|
📛|name badge||
🔰|Japanese symbol for beginner|chevron green leaf tool yellow|
⭕|hollow red circle|heavy large o|
✅|check mark button|checked checkmark complete completed done fixed tick ✓|
☑️|check box with check|ballot checked done off tick ✓|
✔️|check mark|checked checkmark done heavy tick ✓|
❌|cross mark|cancel multiplication multiply x ×|
❎|cross mark button|multiplication multiply square x ×|
➰|curly loop|curl|
➿|double curly loop|curl|
〽️|part alternation mark||
✳️|eight-spoked asterisk|* eight-spoked|
✴️|eight-pointed star|* eight-pointed|
❇️|sparkle|*|
©️|copyright|c|
®️|registered|r|
™️|trade mark|tm trademark|
🫟|splatter|drip holi ink liquid mess paint spill stain|
#️⃣|keycap: #||
*️⃣|keycap: *||
0️⃣|keycap: 0|zero|
1️⃣|keycap: 1|one|
2️⃣|keycap: 2|two|
3️⃣|keycap: 3|three|
4️⃣|keycap: 4|four|
5️⃣|keycap: 5|five|
6️⃣|keycap: 6|six|
7️⃣|keycap: 7|seven|
8️⃣|keycap: 8|eight|
9️⃣|keycap: 9|nine|
🔟|keycap: 10||
🔠|input latin uppercase|abcd letters|
🔡|input latin lowercase|abcd letters|
🔢|input numbers|1234|
🔣|input symbols|% & ♪ 〒|
🔤|input latin letters|abc alphabet|
🅰️|A button (blood type)|blood type|
🆎|AB button (blood type)|blood type|
🅱️|B button (blood type)|blood type|
🆑|CL button||
🆒|COOL button||
🆓|FREE button||
ℹ️|information|i|
🆔|ID button|identity|
Ⓜ️|circled M|circle|
🆕|NEW button||
🆖|NG button||
🅾️|O button (blood type)|blood type|
🆗|OK button|okay|
🅿️|P button|parking|
🆘|SOS button|help|
🆙|UP! button|mark up|
🆚|VS button|versus|
🈁|Japanese “here” button|here katakana|
🈂️|Japanese “service charge” button|charge katakana service|
🈷️|Japanese “monthly amount” button|amount ideograph monthly|
🈶|Japanese “not free of charge” button|charge ideograph not|
🈯|Japanese “reserved” button|ideograph reserved|
🉐|Japanese “bargain” button|bargain ideograph|
🈹|Japanese “discount” button|discount ideograph|
🈚|Japanese “free of charge” button|charge free ideograph|
🈲|Japanese “prohibited” button|ideograph prohibited|
🉑|Japanese “acceptable” button|acceptable ideograph|
🈸|Japanese “application” button|application ideograph|
🈴|Japanese “passing grade” button|grade ideograph passing|
🈳|Japanese “vacancy” button|ideograph vacancy|
㊗️|Japanese “congratulations” button|congratulations ideograph|
㊙️|Japanese “secret” button|ideograph secret|
🈺|Japanese “open for business” button|business ideograph open|
🈵|Japanese “no vacancy” button|ideograph no vacancy|
🔴|red circle|geometric|
🟠|orange circle||
🟡|yellow circle||
🟢|green circle||
🔵|blue circle|geometric|
🟣|purple circle||
🟤|brown circle||
⚫|black circle|geometric|
⚪|white circle|geometric|
🟥|red square|card penalty|
🟧|orange square||
🟨|yellow square|card penalty|
🟩|green square||
🟦|blue square||
🟪|purple square||
🟫|brown square||
⬛|black large square|geometric|
⬜|white large square|geometric|
◼️|black medium square|geometric|
◻️|white medium square|geometric|
◾|black medium-small square|geometric medium-small|
◽|white medium-small square|geometric medium-small|
▪️|black small square|geometric|
▫️|white small square|geometric|
🔶|large orange diamond|geometric|
🔷|large blue diamond|geometric|
🔸|small orange diamond|geometric|
🔹|small blue diamond|geometric|
🔺|red triangle pointed up|geometric|
🔻|red triangle pointed down|geometric|
💠|diamond with a dot|comic geometric|
🔘|radio button|geometric|
🔳|white square button|geometric outlined|
🔲|black square button|geometric|

🏁|chequered flag|checkered finish flags game race racing sport win|
🚩|triangular flag|construction golf post|
🎌|crossed flags|celebration cross japanese|
🏴|black flag|waving|
🏳️|white flag|waving|
🏳️‍🌈|rainbow flag|bisexual gay genderqueer glbt glbtq lesbian lgbt lgbtq lgbtqia pride queer trans transgender|
🏳️‍⚧️|transgender flag|blue light pink white|
🏴‍☠️|pirate flag|jolly plunder roger treasure|
🇦🇨|flag: Ascension Island|ac|
🇦🇩|flag: Andorra|ad|
🇦🇪|flag: United Arab Emirates|ae|
🇦🇫|flag: Afghanistan|af|
🇦🇬|flag: Antigua & Barbuda|ag|
🇦🇮|flag: Anguilla|ai|
🇦🇱|flag: Albania|al|
🇦🇲|flag: Armenia|am|
🇦🇴|flag: Angola|ao|
🇦🇶|flag: Antarctica|aq|
🇦🇷|flag: Argentina|ar|
🇦🇸|flag: American Samoa|as|
🇦🇹|flag: Austria|at|
🇦🇺|flag: Australia|au|
🇦🇼|flag: Aruba|aw|
🇦🇽|flag: Åland Islands|ax|
🇦🇿|flag: Azerbaijan|az|
🇧🇦|flag: Bosnia & Herzegovina|ba|
🇧🇧|flag: Barbados|bb|
🇧🇩|flag: Bangladesh|bd|
🇧🇪|flag: Belgium|be|
🇧🇫|flag: Burkina Faso|bf|
🇧🇬|flag: Bulgaria|bg|
🇧🇭|flag: Bahrain|bh|
🇧🇮|flag: Burundi|bi|
🇧🇯|flag: Benin|bj|
🇧🇱|flag: St. Barthélemy|bl|
🇧🇲|flag: Bermuda|bm|
🇧🇳|flag: Brunei|bn|
🇧🇴|flag: Bolivia|bo|
🇧🇶|flag: Caribbean Netherlands|bq|
🇧🇷|flag: Brazil|br|
🇧🇸|flag: Bahamas|bs|
🇧🇹|flag: Bhutan|bt|
🇧🇻|flag: Bouvet Island|bv|
🇧🇼|flag: Botswana|bw|
🇧🇾|flag: Belarus|by|
🇧🇿|flag: Belize|bz|
🇨🇦|flag: Canada|ca|
🇨🇨|flag: Cocos (Keeling) Islands|cc|
🇨🇩|flag: Congo - Kinshasa|cd|
🇨🇫|flag: Central African Republic|cf|
🇨🇬|flag: Congo - Brazzaville|cg|
🇨🇭|flag: Switzerland|ch|
🇨🇮|flag: Côte d’Ivoire|ci|
🇨🇰|flag: Cook Islands|ck|
🇨🇱|flag: Chile|cl|
🇨🇲|flag: Cameroon|cm|
🇨🇳|flag: China|cn|
🇨🇴|flag: Colombia|co|
🇨🇵|flag: Clipperton Island|cp|
🇨🇶|flag: Sark|cq|
🇨🇷|flag: Costa Rica|cr|
🇨🇺|flag: Cuba|cu|
🇨🇻|flag: Cape Verde|cv|
🇨🇼|flag: Curaçao|cw|
🇨🇽|flag: Christmas Island|cx|
🇨🇾|flag: Cyprus|cy|
🇨🇿|flag: Czechia|cz|
🇩🇪|flag: Germany|de|
🇩🇬|flag: Diego Garcia|dg|
🇩🇯|flag: Djibouti|dj|
🇩🇰|flag: Denmark|dk|
🇩🇲|flag: Dominica|dm|
🇩🇴|flag: Dominican Republic|do|
🇩🇿|flag: Algeria|dz|
🇪🇦|flag: Ceuta & Melilla|ea|
🇪🇨|flag: Ecuador|ec|
🇪🇪|flag: Estonia|ee|
🇪🇬|flag: Egypt|eg|
🇪🇭|flag: Western Sahara|eh|
🇪🇷|flag: Eritrea|er|
🇪🇸|flag: Spain|es|
🇪🇹|flag: Ethiopia|et|
🇪🇺|flag: European Union|eu|
🇫🇮|flag: Finland|fi|
🇫🇯|flag: Fiji|fj|
🇫🇰|flag: Falkland Islands|fk|
🇫🇲|flag: Micronesia|fm|
🇫🇴|flag: Faroe Islands|fo|
🇫🇷|flag: France|fr|
🇬🇦|flag: Gabon|ga|
🇬🇧|flag: United Kingdom|gb|
🇬🇩|flag: Grenada|gd|
🇬🇪|flag: Georgia|ge|
🇬🇫|flag: French Guiana|gf|
🇬🇬|flag: Guernsey|gg|
🇬🇭|flag: Ghana|gh|
🇬🇮|flag: Gibraltar|gi|
🇬🇱|flag: Greenland|gl|
🇬🇲|flag: Gambia|gm|
🇬🇳|flag: Guinea|gn|
🇬🇵|flag: Guadeloupe|gp|
🇬🇶|flag: Equatorial Guinea|gq|
🇬🇷|flag: Greece|gr|
🇬🇸|flag: South Georgia & South Sandwich Islands|gs|
🇬🇹|flag: Guatemala|gt|
🇬🇺|flag: Guam|gu|
🇬🇼|flag: Guinea-Bissau|gw|
🇬🇾|flag: Guyana|gy|
🇭🇰|flag: Hong Kong SAR China|hk|
🇭🇲|flag: Heard & McDonald Islands|hm|
🇭🇳|flag: Honduras|hn|
🇭🇷|flag: Croatia|hr|
🇭🇹|flag: Haiti|ht|
🇭🇺|flag: Hungary|hu|
🇮🇨|flag: Canary Islands|ic|
🇮🇩|flag: Indonesia|id|
🇮🇪|flag: Ireland|ie|
🇮🇱|flag: Israel|il|
🇮🇲|flag: Isle of Man|im|
🇮🇳|flag: India|in|
🇮🇴|flag: British Indian Ocean Territory|io|
🇮🇶|flag: Iraq|iq|
🇮🇷|flag: Iran|ir|
🇮🇸|flag: Iceland|is|
🇮🇹|flag: Italy|it|
🇯🇪|flag: Jersey|je|
🇯🇲|flag: Jamaica|jm|
🇯🇴|flag: Jordan|jo|
🇯🇵|flag: Japan|jp|
🇰🇪|flag: Kenya|ke|
🇰🇬|flag: Kyrgyzstan|kg|
🇰🇭|flag: Cambodia|kh|
🇰🇮|flag: Kiribati|ki|
🇰🇲|flag: Comoros|km|
🇰🇳|flag: St. Kitts & Nevis|kn|
🇰🇵|flag: North Korea|kp|
🇰🇷|flag: South Korea|kr|
🇰🇼|flag: Kuwait|kw|
🇰🇾|flag: Cayman Islands|ky|
🇰🇿|flag: Kazakhstan|kz|
🇱🇦|flag: Laos|la|
🇱🇧|flag: Lebanon|lb|
🇱🇨|flag: St. Lucia|lc|
🇱🇮|flag: Liechtenstein|li|
🇱🇰|flag: Sri Lanka|lk|
🇱🇷|flag: Liberia|lr|
🇱🇸|flag: Lesotho|ls|
🇱🇹|flag: Lithuania|lt|
🇱🇺|flag: Luxembourg|lu|
🇱🇻|flag: Latvia|lv|
🇱🇾|flag: Libya|ly|
🇲🇦|flag: Morocco|ma|
🇲🇨|flag: Monaco|mc|
🇲🇩|flag: Moldova|md|
🇲🇪|flag: Montenegro|me|
🇲🇫|flag: St. Martin|mf|
🇲🇬|flag: Madagascar|mg|
🇲🇭|flag: Marshall Islands|mh|
🇲🇰|flag: North Macedonia|mk|
🇲🇱|flag: Mali|ml|
🇲🇲|flag: Myanmar (Burma)|mm|
🇲🇳|flag: Mongolia|mn|
🇲🇴|flag: Macao SAR China|mo|
🇲🇵|flag: Northern Mariana Islands|mp|
🇲🇶|flag: Martinique|mq|
🇲🇷|flag: Mauritania|mr|
🇲🇸|flag: Montserrat|ms|
🇲🇹|flag: Malta|mt|
🇲🇺|flag: Mauritius|mu|
🇲🇻|flag: Maldives|mv|
🇲🇼|flag: Malawi|mw|
🇲🇽|flag: Mexico|mx|
🇲🇾|flag: Malaysia|my|
🇲🇿|flag: Mozambique|mz|
🇳🇦|flag: Namibia|na|
🇳🇨|flag: New Caledonia|nc|
🇳🇪|flag: Niger|ne|
🇳🇫|flag: Norfolk Island|nf|
🇳🇬|flag: Nigeria|ng|
🇳🇮|flag: Nicaragua|ni|
🇳🇱|flag: Netherlands|nl|
🇳🇴|flag: Norway|no|
🇳🇵|flag: Nepal|np|
🇳🇷|flag: Nauru|nr|
🇳🇺|flag: Niue|nu|
🇳🇿|flag: New Zealand|nz|
🇴🇲|flag: Oman|om|
🇵🇦|flag: Panama|pa|
🇵🇪|flag: Peru|pe|
🇵🇫|flag: French Polynesia|pf|
🇵🇬|flag: Papua New Guinea|pg|
🇵🇭|flag: Philippines|ph|
🇵🇰|flag: Pakistan|pk|
🇵🇱|flag: Poland|pl|
🇵🇲|flag: St. Pierre & Miquelon|pm|
🇵🇳|flag: Pitcairn Islands|pn|
🇵🇷|flag: Puerto Rico|pr|
🇵🇸|flag: Palestinian Territories|ps|
🇵🇹|flag: Portugal|pt|
🇵🇼|flag: Palau|pw|
🇵🇾|flag: Paraguay|py|
🇶🇦|flag: Qatar|qa|
🇷🇪|flag: Réunion|re|
🇷🇴|flag: Romania|ro|
🇷🇸|flag: Serbia|rs|
🇷🇺|flag: Russia|ru|
🇷🇼|flag: Rwanda|rw|
🇸🇦|flag: Saudi Arabia|sa|
🇸🇧|flag: Solomon Islands|sb|
🇸🇨|flag: Seychelles|sc|
🇸🇩|flag: Sudan|sd|
🇸🇪|flag: Sweden|se|
🇸🇬|flag: Singapore|sg|
🇸🇭|flag: St. Helena|sh|
🇸🇮|flag: Slovenia|si|
🇸🇯|flag: Svalbard & Jan Mayen|sj|
🇸🇰|flag: Slovakia|sk|
🇸🇱|flag: Sierra Leone|sl|
🇸🇲|flag: San Marino|sm|
🇸🇳|flag: Senegal|sn|
🇸🇴|flag: Somalia|so|
🇸🇷|flag: Suriname|sr|
🇸🇸|flag: South Sudan|ss|
🇸🇹|flag: São Tomé & Príncipe|st|
🇸🇻|flag: El Salvador|sv|
🇸🇽|flag: Sint Maarten|sx|
🇸🇾|flag: Syria|sy|
🇸🇿|flag: Eswatini|sz|
🇹🇦|flag: Tristan da Cunha|ta|
🇹🇨|flag: Turks & Caicos Islands|tc|
🇹🇩|flag: Chad|td|
🇹🇫|flag: French Southern Territories|tf|
🇹🇬|flag: Togo|tg|
🇹🇭|flag: Thailand|th|
🇹🇯|flag: Tajikistan|tj|
🇹🇰|flag: Tokelau|tk|
🇹🇱|flag: Timor-Leste|tl|
🇹🇲|flag: Turkmenistan|tm|
🇹🇳|flag: Tunisia|tn|
🇹🇴|flag: Tonga|to|
🇹🇷|flag: Türkiye|tr|
🇹🇹|flag: Trinidad & Tobago|tt|
🇹🇻|flag: Tuvalu|tv|
🇹🇼|flag: Taiwan|tw|
🇹🇿|flag: Tanzania|tz|
🇺🇦|flag: Ukraine|ua|
🇺🇬|flag: Uganda|ug|
🇺🇲|flag: U.S. Outlying Islands|um|
🇺🇳|flag: United Nations|un|
🇺🇸|flag: United States|us|
🇺🇾|flag: Uruguay|uy|
🇺🇿|flag: Uzbekistan|uz|
🇻🇦|flag: Vatican City|va|
🇻🇨|flag: St. Vincent & Grenadines|vc|
🇻🇪|flag: Venezuela|ve|
🇻🇬|flag: British Virgin Islands|vg|
🇻🇮|flag: U.S. Virgin Islands|vi|
🇻🇳|flag: Vietnam|vn|
🇻🇺|flag: Vanuatu|vu|
🇼🇫|flag: Wallis & Futuna|wf|
🇼🇸|flag: Samoa|ws|
🇽🇰|flag: Kosovo|xk|
🇾🇪|flag: Yemen|ye|
🇾🇹|flag: Mayotte|yt|
🇿🇦|flag: South Africa|za|
🇿🇲|flag: Zambia|zm|
🇿🇼|flag: Zimbabwe|zw|
🏴󠁧󠁢󠁥󠁮󠁧󠁿|flag: England|gbeng|
🏴󠁧󠁢󠁳󠁣󠁴󠁿|flag: Scotland|gbsct|
🏴󠁧󠁢󠁷󠁬󠁳󠁿|flag: Wales|gbwls|`;var z=["Smileys","People","Nature","Food","Travel","Activities","Objects","Symbols","Flags"],b=["","🏻","🏼","🏽","🏾","🏿"],A=`👍 ❤️ 😂 🎉 🙏 👀 ✅ 🔥 👎 👏 👋 💪 🤝 🤞 🤷 🤦 😀 😄 😊 🙂 😉 😍 😎 🥳 🤔 😅 😬 🙄 😢 😭 😱 😡
💯 ✨ 🚀 💡 ⭐ ❌ ⚠️ ❓ ☕ 🍕 🎂 🎁 🏆 📌 ⏰ 🐛`.split(/\s/),T=200,d=e=>` ${e.toLowerCase().replace(/[\s:,_-]+/g," ").trim()}`,g=class{groups;common;#e;constructor(a){this.groups=a.split(`

`).map(s=>s.split(`
`).map(t=>{let[c="",r="",l="",m=""]=t.split("|");return{char:c,name:r,words:`${d(r)} ${l}`,light:m}}));let o=this.groups.flat();this.common=A.flatMap(s=>o.find(t=>t.char===s)??[]),this.#e=[...new Set([...this.common,...o])]}find(a){let o=d(a),s=o.split(/(?= )/),t=({name:r})=>+(d(r)===o)+Number(d(r).startsWith(o));return this.#e.filter(r=>r.char===a.trim()||s.every(l=>r.words.includes(l))).sort((r,l)=>t(l)-t(r)).slice(0,T)}};function f({char:e,light:a},o){return o&&a?a.replaceAll("🏻",o):e}var h=new g(x),j=[{name:"Common",list:h.common},...h.groups.map((e,a)=>({name:z[a],list:e}))],S="throng.skin-tone",N=["none","light","medium-light","medium","medium-dark","dark"],q=8,E={ArrowLeft:-1,ArrowRight:1,ArrowUp:-q,ArrowDown:q},C=()=>b.find(e=>e===k(S))??"";function L(e){let[a]=h.find(e);return a&&f(a,C())}function R({query:e,onPick:a}){let[o,s]=p(j[0]),[t,c]=p(C),r=e.trim()!=="",l=r?h.find(e):o?.list??[],m=i=>{v(S,i||void 0),c(i)};return n(w,{children:[n("div",{class:"emoji-grid",onKeyDown:I,children:[l.map((i,u)=>{let y=f(i,t);return n("button",{type:"button",tabIndex:u?-1:0,"aria-label":i.name,title:i.name,onClick:()=>a(y),children:y})}),!l.length&&n("p",{class:"note",children:"Nothing found"})]},r?e:o?.name),n("div",{class:"emoji-tabs",hidden:r,children:j.map(i=>n("button",{type:"button","aria-label":i.name,title:i.name,"aria-pressed":i===o,onClick:()=>s(i),children:i.list[0]?.char}))}),n("select",{"aria-label":"Skin tone",value:t,onChange:({currentTarget:i})=>m(i.value),children:b.map((i,u)=>n("option",{value:i,"aria-label":N[u],children:["✋",i]}))})]})}function I(e){let a=E[e.key];if(!a)return;e.preventDefault();let o=[...e.currentTarget.querySelectorAll("button")];o[o.indexOf(e.target)+a]?.focus()}export{R as EmojiGrid,L as bestEmoji};
