import{d as a,e as b}from"./chunk-WQ6JXNQA.js";import"./chunk-U4PRTZXQ.js";export{b as emojiOf,a as emojis};
