import{o as t}from"./chunk-Z7OWYDK3.js";var l=(e,r=1)=>({code:r,rule:t(r),retryAfterMs:0,reason:e});export{l as a};
