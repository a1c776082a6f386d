var Du=Object.defineProperty;var $=(e,t,a)=>()=>{if(a)throw a[0];try{return e&&(t=e(e=0)),t}catch(n){throw a=[n],n}};var un=(e,t)=>{for(var a in t)Du(e,a,{get:t[a],enumerable:!0})};var I,y=$(()=>{I={id:"74eb10eb20",assets:["assets/admin-WVEGJY2I.js","assets/chunk-62NSLNXY.js","assets/chunk-74B6SIFU.js","assets/chunk-7QTBI6UT.js","assets/chunk-CJ6A7MI7.js","assets/chunk-EV6GL765.js","assets/chunk-FXUG6KWY.js","assets/chunk-I6WZSP7J.js","assets/chunk-JQNPRHG3.js","assets/chunk-KPGX2XLV.js","assets/chunk-LKD2JK4P.js","assets/chunk-MNWELM5I.js","assets/chunk-NRMZGQFE.js","assets/chunk-QMIR6IXP.js","assets/chunk-TOHQRFJD.js","assets/chunk-U4PRTZXQ.js","assets/chunk-UFB7NGAZ.js","assets/chunk-WQ6JXNQA.js","assets/chunk-WTWLKPPK.js","assets/chunk-Z7OWYDK3.js","assets/crypto-6WTE5ABP-5M5EHHCF.js","assets/dist-T3GAZ5IM.js","assets/emoji-grid-VG5RAW3A.js","assets/emojis-4DY2O5GF.js","assets/highlight-ICQUQKQM.js","assets/icon-9166a00894.svg","assets/icon-unread-f46090d417.svg","assets/layer-GMPDJHU5-U7JQHKZR.js","assets/main-RNAPINQ2.js","assets/markdown-DAY6JERZ.js","assets/more-5O6MSVZE.js","assets/screen-3KAVSSLS.js","assets/styles-92e3686cc8.css","assets/webtransport-HBWITGVL-3ACIPYBX.js"]}});var _i,hn,vi,ki,Ei,Si,xi,pn,Ai,Ti,Pi,fn,Mi,Ii,Ci,gn,Ni,Ri,mn,Li,wn,Ki,Oi,Ui,ga,ma,ji,Di,qi,zi,Hi,yn,Gi,Bi,$i,Fi,Wi,Xi,Vi,Yi,Ji,Ot=$(()=>{"use strict";y();_i=5e3,hn=3e4,vi=3e4,ki=500,Ei=6e4,Si=1e4,xi=3e5,pn=2e3,Ai=1.8,Ti=400,Pi=6e4,fn=5e3,Mi=4,Ii=16e3,Ci=6e4,gn=5e3,Ni=3,Ri=5e3,mn=4096,Li=400,wn=1e3,Ki=300,Oi=2e3,Ui=1e3,ga=8,ma=3,ji=864e5,Di=4*ga,qi=64,zi=256,Hi=86400,yn=1e3,Gi=6e4,Bi=3,$i=16,Fi=20480,Wi=35e3,Xi=3600,Vi=2e4,Yi=100,Ji=3e4});function eo(e){return[20,21,22].includes(e)?2:zu.includes(e)||Zi[e-60]&&e!==65?3:1}function to(e){return e>=4e3?e-4e3:[1002,1007,1009].includes(e)?2:1}var Qi,Zi,wa,zu,ya=$(()=>{"use strict";y();Qi=["retry","retry","reauthenticate","give up"],Zi=["body_too_large","unsupported","not_found","conflict","unknown_outcome","too_many_inflight","limit","stale_epoch","forbidden","no_target","unchanged","stale_keys"],wa=e=>Zi[e-60]??`code_${e}`,zu=[0,2,3,4,5,11,23]});var re,ao,ie,no,bn,at,nt=$(()=>{"use strict";y();ya();re=(e,t,a="retry",n=0)=>({name:"ThrongError",code:e,message:`${e}: ${t}`,rule:a,retryAfterMs:n}),ao=e=>re(wa(e.code),e.detail||"the server refused this",Qi[e.rule],e.retryAfterMs),ie=e=>Object.assign(new Error(e.message),e),no=(e="the client was closed")=>ie(re("closed",`${e}; call connect() for a new client`,"give up")),bn="misconfigured",at=e=>ie(re(bn,e,"give up"))});var so,co,lo,uo,ho=$(()=>{"use strict";y();so=6,co=16,lo=10,uo=64});function ue(e,t=2){if(!e)throw new gt(t)}function H(e){return e.reduce((t,a)=>t+(a+256).toString(16).slice(1),"")}function ee(e,t){let a=e.match(/[0-9a-f]{2}/g)??[];if(a.length!==t||e.length!==2*t)throw new TypeError(`not an id: ${e}`);return Uint8Array.from(a,n=>parseInt(n,16))}function va(...e){let t=new Pe;for(let a of e)t.varint(a);return t.done()}var Bu,$u,Fu,po,gt,he,Se,mt,z,Pe,Me=$(()=>{"use strict";y();Bu=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0}),$u=new TextDecoder("utf-8",{ignoreBOM:!0}),Fu=new TextEncoder,po=2**53-1,gt=class extends Error{code;constructor(e){super("the server sent a broken frame"),this.code=e}};he=e=>Fu.encode(e),Se=e=>$u.decode(e),mt=e=>atob(e.replace(/-/g,"+").replace(/_/g,"/"));z=class{constructor(e){this.bytes=e}bytes;at=0;get left(){return this.bytes.length-this.at}take(e){return ue(e<=this.left),this.at+=e,this.bytes.subarray(this.at-e,this.at)}uint(e){return this.take(e).reduce((t,a)=>t*256+a,0)}wideVarint(){let e=1<<(this.bytes[this.at]>>6),t=BigInt.asUintN(8*e-2,BigInt(`0x${H(this.take(e))}`));return ue(e===1||t>>BigInt(4*e-2)),t>po?t:Number(t)}varint(e=po,t){let a=this.wideVarint();return ue(a<=e,t),a}count(e){return this.varint(e,66)}text(e){let t=this.take(this.count(e));try{return Bu.decode(t)}catch{throw new gt(3)}}},Pe=class{flags=0;#e=[];put(e){for(let t of e)this.#e.push(t)}uint(e,t){for(;e--;)this.#e.push(Number(BigInt(t)>>BigInt(8*e)&255n))}varint(e){let t=e<64?0:e<16384?1:e<1073741824?2:3,a=1<<t;this.uint(a,BigInt(e)+(BigInt(t)<<BigInt(8*a-2)))}done(){return Uint8Array.from(this.#e)}}});function Sn(e){let t=e.attributes.get(so);return t?(En.has(t)||En.set(t,Xu(new z(t))),En.get(t)):Wu}function Xu(e){let t=[];return xn(()=>{for(let a=0;e.left&&a<lo;a++){let n=H(e.take(co)),r=Vu(new z(e.take(e.varint()))),[i,o]=[Yu(n,r),t.at(-1)],s=r.has(9)&&o?.type?.startsWith("video/")&&!o.poster;t.push(s?{...t.pop(),poster:i}:i)}}),t}function Vu(e){let t=new Map;return xn(()=>{for(;e.left;)t.set(e.varint(),e.take(e.varint()))}),t}function Yu(e,t){let a=r=>Se(t.get(r)??new Uint8Array),n=(r,i)=>t.has(r)&&xn(()=>new z(t.get(r)).varint(i))||void 0;return{id:e,name:a(1).replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu,"").replace(/\s+/g," ").trim()||void 0,type:/^[\w.+-]+\/[\w.+-]+/.exec(a(2))?.[0].toLowerCase(),size:n(3,2**50),width:n(4,65535),height:n(5,65535),placeholder:t.get(6),durationMs:n(7,2**32),waveform:t.get(8)?.subarray(0,uo),...t.has(10)&&{key:t.get(10)}}}function xn(e){try{return e()}catch{return}}var Wu,En,fo=$(()=>{"use strict";y();ho();Me();Wu=[],En=new WeakMap});function An(e,t,a,n){if(a)return e;let r=typeof e=="string"?`"${e}"`:Object(e)===e?`this ${typeof e}`:String(e);throw at(`${t} must be ${n}, not ${r}`)}var go,a_,mo,wo,yo=$(()=>{"use strict";y();nt();go=(e,t)=>An(e,t,Number.isSafeInteger(e)&&e>=0,"an integer >= 0"),a_=2**48-1,mo=(e,t="user")=>An(e,t,typeof e=="string"&&/^[0-9a-f]{32}$/.test(e),"an id of 32 hexadecimal digits (see accounts.find)"),wo=(e,t)=>[...An(e,t,Array.isArray(e),"an array")].map(a=>mo(a))});function So(e,t){let a=new z(e.get(t)??Pn),n=[];for(;a.left;)n.push(a.varint());return n}function F(){let e=Date.now();return _o+=Math.max(bo-e,0),bo=e,e+_o}function xo(e){try{for(let t=1;t<=4;t++)So(e.attributes,t);return vo(e)}catch{let t=e.kind===0&&!Mn(e.attributes)?0:-1;return{...vo({...e,kind:-1,attributes:new Map}),type:t}}}function eh(e,t){return t?e===1?"joined":"left":[3,4,5,9,10,12,13,14].includes(e)?"change":e===0?"message":"other"}function vo({channel:e="",seq:t,kind:a,sender:n,ts:r,origin:i,attributes:o,body:s}){let c=Tn(e)&&[0,3,5].includes(a);c&&(s=Pn);let l=(a===1||a===2)&&s.length>=Qu?H(s.subarray(0,Ju)):void 0;return{key:`e${t}`,seq:t,kind:eh(a,l),sender:void 0,own:!!i,time:r,text:a===0?Se(s):"",body:s,attributes:o,user:l,replyTo:Oe(o,3),thread:Oe(o,2),threadOnly:Mn(o),...o.has(Zu)&&!c&&{isSystem:!0},replies:0,edited:!1,deleted:!1,reactions:[],type:a,from:n,origin:i,asOf:t,...c&&{unreadable:"unsupported"}}}var Tn,Ju,Qu,Zu,ko,Eo,Pn,Oe,Mn,In,bo,_o,wt=$(()=>{"use strict";y();Me();Tn=e=>e.endsWith("e2e2e2e2e2"),Ju=16,Qu=20,Zu=9,ko=["member","owner","admin","reader"],Eo=(e,t)=>(e&t)/(t&-t),Pn=new Uint8Array;Oe=(e,t)=>So(e,t)[0],Mn=e=>{let t=e.get(2)??Pn;return t.length===1<<(t[0]>>6)},In=e=>e.replace(/[\ufe0e\ufe0f]/g,""),bo=0,_o=0});async function ah(e,t=""){let a=[...he(e),...ee(t,t.length/2)];return new Uint8Array(await crypto.subtle.digest("SHA-256",Uint8Array.from(a))).slice(0,16)}async function Ao(e,t,a=0){let n=wo([e,t],"users").sort().join(""),r=await ah("throng-direct\0",n+(a?th(a,"tenant",8):""));return r[0]|=128,H(r)}var th,To=$(()=>{"use strict";y();yo();Me();th=(e,t,a)=>go(e,t).toString(16).padStart(a,"0")});var p_,rt,Po,Mo=$(()=>{"use strict";y();p_=2**30,rt=e=>new Promise((t,a)=>{e.onsuccess=()=>t(e.result),e.onerror=()=>a(e.error)}),Po=class{constructor(e,t=()=>{}){this.onErased=t,this.#a(e)}onErased;#e;#t;isClosed=!1;#a(e){this.#e=e,e.onversionchange=()=>this.close(),e.onclose=()=>{this.#r().catch(()=>{})},this.isClosed&&e.close()}#r(){if(this.#t)return this.#t;let e=indexedDB.open(this.#e.name,this.#e.version);return e.onupgradeneeded=()=>{e.transaction.abort(),this.onErased()},this.#t=rt(e).finally(()=>this.#t=void 0).then(t=>this.#a(t))}async use(e,t,a){let n=this.#e.objectStoreNames[0],r=()=>e(this.#e.transaction(n,t,{durability:a?"strict":"relaxed"}).objectStore(n));try{return r()}catch(i){if(this.isClosed||i.name!=="InvalidStateError")throw i;return this.#r().then(r)}}close(){this.isClosed=!0,this.#e.close()}}});function Q(e,t){let a=Object.entries(e),n=a.reduce((r,[,{mask:i=0}])=>r|i,0);return{read(r,i){ue(!(i&~n));let o={};for(let[s,c]of a)o[s]=c.read(r,i,o);return ue(!t||t(o)),o},write(r,i){for(let[o,s]of a)s.write(r,i[o])}}}function ch(e,t){return e.name==="RESET"?e.about===(t==="SYNC"?1:0):e.name==="ERROR"||e.name===oh[t]}function Dn(e,t){let a=jn[e],n=new Pe;a.write(n,t);let r=n.done();return Uint8Array.from([...va(r.length+2),a.type,n.flags,...r])}function qn(e,t){let a=new z(e),n=[];for(;a.left;){let r=a.wideVarint();ue(r<=t,4),ue(r>=2),n.push(a.take(r))}return n}function lh(e){let t=e.uint(1),a=e.uint(1);return ue(t),a&128&&e.take(e.varint()),[t,a&-129]}function zn(e,t=new z(e)){let[a,n]=lh(t),r=sh.get(a);return r&&{name:r,...jn[r].read(t,n)}}var A,Un,m,ye,R,Ue,jo,Do,je,qo,T,Ut,oe,zo,yt,Ho,Io,We,j,Go,W,it,X,Bo,$o,be,ka,Cn,Co,nh,No,Ro,rh,Kn,bt,On,Fo,Lo,Nn,Ea,Ko,Wo,ih,Oo,Rn,Ln,Uo,jn,oh,sh,dh,Xo,Sa=$(()=>{"use strict";y();wt();Me();Ot();nt();A=(e,t,a)=>({type:e,...Q(t,a)}),Un=e=>({read:t=>t.varint(e),write:(t,a)=>t.varint(a)}),m=Un(),ye=Un(2**16-1),R=Un(2**32-1),Ue={read:e=>e.wideVarint(),write:(e,t)=>e.varint(t)},jo=e=>({read:t=>t.uint(e),write:(t,a)=>t.uint(e,a)}),Do=jo(1),je=jo(6),qo=e=>({read:t=>H(t.take(e)),write:(t,a)=>t.put(ee(a,e))}),T=qo(16),Ut=qo(8),oe=(e=2**32)=>({read:t=>t.take(t.count(e)).slice(),write(t,a){t.varint(a.length),t.put(a)}}),zo=e=>({read:t=>t.text(e),write:(t,a)=>oe().write(t,he(a))}),yt=zo(256),Ho=zo(64),Io={read:e=>e.take(e.left).slice(),write:(e,t)=>e.put(t)},We=(e,t)=>({read(a){let n=e[a.uint(1)]??t;return ue(n!==void 0),n},write:(a,n)=>a.uint(1,e.indexOf(n))}),j=(e,t)=>({read(a){let n=a.count(e);return ue(n<=a.left),Array.from({length:n},()=>t.read(a,0))},write(a,n){a.varint(n.length);for(let r of n)t.write(a,r)}}),Go=(e,t)=>({mask:e,read(a,n){let r=Eo(n,e);return ue(r<=t),r},write:(a,n)=>{a.flags|=n*(e&-e)}}),W=e=>({mask:e,read:(t,a)=>!!(a&e),write:(t,a)=>{t.flags|=a?e:0}}),it=e=>Go(3,e),X=(e,t)=>({read:(a,n)=>e.includes(n&3)?t.read(a,n):void 0,write:(a,n)=>{e.includes(a.flags&3)&&t.write(a,n)}}),Bo=(e,t)=>({mask:e,read:(a,n)=>n&e?t.read(a,0):void 0,write(a,n){n!==void 0&&(a.flags|=e,t.write(a,n))}}),$o=(e,t)=>({read:a=>({...e.read(a,0),...t.read(a,a.uint(1))}),write(a,n){e.write(a,n);let r=new Pe;t.write(r,n),a.uint(1,r.flags),a.put(r.done())}}),be=m,ka=oe(16384),Cn=oe(768),Co={id:Ue,pieces:R,commitBytes:R,added:j(800,R),data:ka},nh={ENROLL:A(37,{replaces:W(1),request:be,batch:m,lastResort:Cn,packages:j(16,Cn)}),DEVICES:A(38,{request:be,user:T}),CLAIM:A(39,{request:be,user:T,known:j(20,R)}),KEYS:A(40,{request:be,channel:T,key:R}),COMMIT:A(41,{request:be,channel:T,keyEpoch:m,changes:m,piece:R,...Co}),READ_COMMIT:A(42,{request:be,channel:T,keyEpoch:m,piece:R}),ARCHIVE:A(43,{request:be,segment:ka,signature:oe(64)}),READ_ARCHIVE:A(44,{request:be,from:m}),RELAY:A(45,{request:be,channel:T,data:ka}),DEVICE_LIST:A(102,{request:be,userKey:oe(32),devices:j(20,Q({device:Ut,stock:R,package:Cn}))}),KEY_STATE:A(104,{stale:W(1),request:be,keyEpoch:m,oldest:m,changes:m,head:m,firstEpoch:m,firstSeq:m,tenant:R,members:j(250,Q({user:T,changed:We([!1,!0])}))}),COMMIT_PIECE:A(106,{request:be,...Co}),ARCHIVE_PAGE:A(108,{request:be,next:m,segments:j(64,ka)})},No={channel:T,user:T,device:Ut,call:m,kind:yt,body:oe(16384)},Ro={video:W(1),request:m,channel:T},rh={SIGNAL:A(34,{request:m,...No}),CALL:A(35,{...Ro,action:We(["start","join","leave"]),call:m,party:R}),SIGNALED:A(76,No),CALL_STATE:A(99,{...Ro,call:m,participants:j(4,Q({user:T,device:Ut,party:R}))})},Kn={mask:7,read(e,t){if((t&7)<7)return t&7;let a=e.uint(1);return ue(a>=7),a},write(e,t){e.flags|=Math.min(t,7),t>=7&&e.uint(1,t)}},bt={read(e){let t=new Map,a=new z(e.take(e.count(1024)));for(let n=-1;a.left;){let r=a.varint(65535);ue(r>n),t.set(n=r,a.take(a.varint()).slice())}return t},write(e,t){let a=new Pe;for(let[n,r]of[...t].sort(([i],[o])=>i-o))a.varint(n),a.varint(r.length),a.put(r);oe().write(e,a.done())}},On={mask:8,read(e,t){if(!(t&8))return new Map;let a=bt.read(e,0);return ue(a.size),a},write(e,t){t.size&&(e.flags|=8,bt.write(e,t))}},Fo=Bo(16,Q({device:Ut,clientMsgId:Ue})),Lo=Go(12,3),Nn=We(ko,"reader"),Ea=We(["direct","group","open"],"open"),Ko={status:We(["unknown","online","offline"],"unknown"),lastActiveAt:je},Wo=Q({kind:Kn,sender:R,ts:je,origin:Fo,attributes:On,body:oe()}),ih=$o(Q({}),Wo),Oo=$o(Q({seq:m}),Wo),Rn=Q({seq:m,state:We(["sent","edited","erased"]),by:m,replies:R,reactions:j(32,Q({emoji:Ho,count:R,own:We([!1,!0])}))}),Ln={request:m,channel:T,user:T},Uo={channel:T,state:Do,class:Ea,peer:{read:(e,t,a)=>a?.class==="direct"?T.read(e,0):void 0,write:(e,t)=>t&&T.write(e,t)},head:m,messages:m,read:m,readMessages:m,own:m,mentions:m,replies:m,replyMentions:m,mutedUntil:m,userSeq:m},jn={HELLO:A(1,{versionMin:ye,versionMax:ye,client:yt}),AUTH:A(2,{invisible:W(1),token:oe(),ticket:oe()}),PUBLISH:A(3,{kind:Kn,try:W(32),channel:T,clientMsgId:Ue,oldest:Ue,after:Bo(64,Ue),attributes:On,body:Io}),UNSUBSCRIBE:A(4,{channel:T}),READ:A(5,{received:W(1),channel:T,seq:m,messages:m}),TYPING:A(6,{stopped:W(1),channel:T}),PING:A(8,{wantsAnswer:W(1),nonce:Ue}),PONG:A(9,{nonce:Ue}),CLOSE:A(10,{rule:Lo,code:ye,retryAfterMs:R,reason:yt}),FETCH:A(16,{request:m,freshness:it(2),current:W(4),channel:T,after:m,epoch:m,limit:ye,atLeast:X([1],m)}),HISTORY:A(46,{request:m,freshness:it(2),forward:W(4),channel:T,position:m,epoch:m,limit:ye,atLeast:X([1],m)}),SYNC:A(17,{newest:W(1),request:m,after:m,epoch:m,limit:ye}),SUBSCRIBE:A(18,{digests:W(1),request:m,channel:T,after:m,epoch:m}),CREATE:A(19,{request:m,channel:T,class:Ea,members:j(200,T)}),OPEN:A(20,{encrypted:W(1),request:m,peer:T}),JOIN:A(21,Ln),LEAVE:A(22,Ln),MEMBERS:A(23,{list:it(2),request:m,channel:T,after:R,limit:ye}),PRESENCE:A(24,{invisible:W(1),request:m,users:j(200,T)}),DESCRIBE:A(25,{request:m,channel:T}),CONFIGURE:A(26,{request:m,channel:T,settings:bt}),MODERATE:A(27,{measure:it(2),...Ln,role:X([0],Nn),until:X([1,2],je)}),FLAG:A(28,{request:m,channel:T,flag:Do,value:m}),MENTIONS:A(29,{request:m,before:m,limit:ye}),LIST:A(32,{selection:it(2),request:m,channel:T,limit:ye,before:X([0,1],m),first:X([1],m),since:X([2],je)}),RENEW:A(33,{request:m,token:oe()}),ONLINE:A(36,{request:m,channel:T,users:j(1e3,T)}),WELCOME:A(64,{version:ye,versionMax:ye,server:yt,user:T,device:Ut,heartbeatMs:R,bodyMax:R,frameMax:R,inflightMax:ye,requestsMax:ye,subscriptionsMax:R,rate:R,burst:R,epoch:m,timeMs:je,ticket:oe(256)}),ACK:A(65,{duplicate:W(1),channel:T,clientMsgId:Ue,seq:m,ts:je}),ERROR:A(66,{scope:it(2),rule:Lo,request:X([1],m),channel:X([2],T),clientMsgId:X([2],Ue),code:ye,retryAfterMs:R,detail:yt}),DELIVER:A(67,{kind:Kn,channel:T,seq:m,sender:R,ts:je,origin:Fo,attributes:On,body:Io}),LAGGED:A(68,{all:W(1),channel:X([0],T),head:X([0],m),userSeq:X([1],m)}),RESET:A(69,{about:it(2),request:X([0,1],m),channel:X([0,2],T),epoch:X([0,1],m),floor:X([0],m),head:X([0],m),userSeq:X([1],m)}),GOAWAY:A(70,{afterMs:R,endpoints:j(8,yt),ticket:oe(256)}),READ_UPDATE:A(71,Uo),TYPING_UPDATE:A(72,{channel:T,members:j(16,R)}),EXPIRING:A(73,{expiresInMs:R}),PAGE:A(80,{request:m,channel:T,head:m,first:m,messages:m,events:j(200,ih),changes:j(200,Rn)},e=>!e.first==!e.events.length),HISTORY_PAGE:A(110,{more:W(1),request:m,channel:T,head:m,after:m,last:m,messages:m,events:j(200,Oo),changes:j(200,Rn)},({head:e,after:t,last:a,events:n,changes:r})=>r.every(i=>n.some(({seq:o})=>o===i.seq))&&t<=a&&a<=e&&n.every(({seq:i},o)=>i>(n[o-1]?.seq??t)&&i<=a)),SYNCED:A(81,{more:W(1),request:m,cursor:m,entries:j(200,Q(Uo))}),SUBSCRIBED:A(82,{request:m,channel:T,head:m,messages:m,member:R}),CHANNEL:A(83,{request:m,channel:T,class:Ea,head:m,member:R}),MEMBERS_PAGE:A(87,{more:W(1),request:m,channel:T,members:j(200,Q({member:R,user:T,role:Nn,until:je}))}),PRESENCE_UPDATE:A(88,{change:W(1),request:X([0],m),users:j(200,Q({user:T,...Ko}))}),SETTINGS:A(89,{request:m,channel:T,class:Ea,head:m,member:R,role:Nn,until:je,settings:bt}),FLAGGED:A(92,{request:m}),MENTIONS_PAGE:A(93,{more:W(1),request:m,mentions:j(200,Q({number:m,channel:T,seq:m}))}),SEEN_BY:A(94,{channel:T,marks:j(100,Q({member:R,read:m,received:m}))}),LISTED:A(96,{more:W(1),request:m,channel:T,head:m,events:j(50,Oo),changes:j(50,Rn)}),RENEWED:A(97,{request:m}),ONLINE_LIST:A(100,{request:m,states:j(1e3,Q(Ko))}),DIGEST:A(74,{channel:T,after:m,last:m,tallies:j(200,Q({seq:m,target:m,emoji:Ho,count:R,own:We(["none","added","removed"])}))}),AUDIENCE:A(75,{channel:T,members:R,online:R,reads:j(32,Q({seq:m,count:R}))}),...rh,...nh},oh={FETCH:"PAGE",HISTORY:"HISTORY_PAGE",SYNC:"SYNCED",SUBSCRIBE:"SUBSCRIBED",CREATE:"CHANNEL",OPEN:"CHANNEL",JOIN:"CHANNEL",LEAVE:"CHANNEL",MEMBERS:"MEMBERS_PAGE",PRESENCE:"PRESENCE_UPDATE",DESCRIBE:"SETTINGS",CONFIGURE:"CHANNEL",MODERATE:"CHANNEL",FLAG:"FLAGGED",MENTIONS:"MENTIONS_PAGE",LIST:"LISTED",ONLINE:"ONLINE_LIST",SIGNAL:"FLAGGED",CALL:"CALL_STATE",ENROLL:"FLAGGED",DEVICES:"DEVICE_LIST",CLAIM:"DEVICE_LIST",KEYS:"KEY_STATE",COMMIT:"FLAGGED",READ_COMMIT:"COMMIT_PIECE",ARCHIVE:"FLAGGED",RELAY:"FLAGGED",READ_ARCHIVE:"ARCHIVE_PAGE"},sh=new Map(Object.entries(jn).map(([e,{type:t}])=>[t,e]));dh=(e,t)=>t+Math.random()*Math.min(50*2**e,5e3),Xo=class{#e=new Map;#t=0;get open(){return[...this.#e.values()].filter(({at:e})=>e===1/0).length}add(e,t,a){return new Promise((r,i)=>{let o=a===!0?F()+Ji:1/0;this.#e.set(++this.#t,{name:e,fields:t,resolve:r,reject:i,deadline:o,expires:a,at:0,tries:0})})}expire(e,t){let a=1/0;for(let[n,{deadline:r,reject:i}]of this.#e)r>e?a=Math.min(a,r):(this.#e.delete(n),i(ie(re("timeout",t||"the server does not answer"))));return a}transmit(e,t,a,n){let r=1/0;for(let[i,o]of this.#e)o.at<=e&&n>(o.expires.watchers===0?a:0)&&(n--,o.at=1/0,t.send(o.name,{...o.fields,request:i})),r=Math.min(r,o.at);return r}take(e){let t=this.#e.get(e.request);return!t||!ch(e,t.name)?!1:e.name==="ERROR"&&e.rule!==3?(t.at=F()+dh(t.tries++,e.retryAfterMs),!0):(this.#e.delete(e.request),e.name==="ERROR"?t.reject(ie(ao(e))):t.resolve(e),!0)}repeat(){for(let e of this.#e.values())e.at=0}fail(e,t){for(let[a,{deadline:n,reject:r}]of this.#e)(t||n<1/0)&&this.#e.delete(a)&&r(e)}}});var te,xa=$(()=>{"use strict";y();ya();te=(e,t=1)=>({code:t,rule:eo(t),retryAfterMs:0,reason:e})});var Jo={};un(Jo,{open:()=>ph});function Hn(e,t){let a=t+(1<<(e[t]>>6));if(!(a>e.length))return[a,e.subarray(t+1,a).reduce((n,r)=>n*256+r,e[t]&63)+a]}function ph(e,t){let[a,...n]=e.replace("quic","https").split("#"),r=n.map(w=>({algorithm:"sha-256",value:new Uint8Array(ee(w,32))})),i=new WebTransport(`${a}/v1/wt`,n.length?{serverCertificateHashes:r}:{}),o,s,c=!1,d=0,l=0,u=i.closed.then(({closeCode:w})=>w,()=>1);async function h(){await i.ready;let w=await i.createBidirectionalStream();if(c)return;o=w.writable.getWriter(),t.open(!0),f().catch(()=>{});let x=w.readable.getReader();for(let C=new Uint8Array;;){let{value:M}=await x.read();if(!M||c)return;let L=new Uint8Array(C.length+M.length);L.set(C),L.set(M,C.length);let Y=0;for(let de;Y<L.length&&(de=Hn(L,Y))&&!(de[1]>L.length&&de[1]-de[0]<=hh);Y=de[1])L[de[0]]===Vo&&l++;C=L.subarray(Y),Y&&g(L.slice(0,Y))}}async function f(){let w=i.datagrams;s=(w.createWritable?.()??w.writable).getWriter();let x=w.readable.getReader();for(let C=0;;){let{value:M}=await x.read();if(!M||c)return;let L=new z(M),[Y,de]=[L.varint(),L.varint()],we=L.take(L.left);Y<=C||de<l&&we[Hn(we,0)[0]]===Vo||(C=Y,g(we.slice()))}}function g({buffer:w}){try{t.message(w)}catch(x){reportError(x)}}function k(w){try{i.close({closeCode:w})}catch{}}let v=()=>new Promise(w=>setTimeout(w,3*Yo,1));return h().catch(()=>{}).then(()=>c?void 0:Promise.race([u,v()])).then(w=>c||t.closed(te("the connection was lost",w))),{get buffered(){return d},send(w){if(s&&w[Hn(w,0)[0]]===uh)return void s.write(w).catch(()=>{});if(!o)return;let{length:x}=w;d+=x,o.write(w).then(()=>d-=x,()=>{})},close(w){c=!0;let x=setTimeout(k,o?Yo:0,w);o?.close().catch(()=>{}),u.then(()=>clearTimeout(x))}}}var uh,Vo,hh,Yo,Qo=$(()=>{"use strict";y();xa();Me();uh=6,Vo=88,hh=1<<24,Yo=1e3});var gs,fs=$(()=>{gs=`😀|grinning face|cheerful cheery grin happy laugh nice smile smiling teeth||grinning
😃|grinning face with big eyes|awesome grin happy mouth open smile smiling teeth yay||smiley
😄|grinning face with smiling eyes|eye grin happy laugh lol mouth open smile||smile
😁|beaming face with smiling eyes|eye grin grinning happy nice smile teeth||grin
😆|grinning squinting face|closed eyes haha hahaha happy laugh lol mouth open rofl smile smiling||laughing satisfied
😅|grinning face with sweat|cold dejected excited mouth nervous open smile smiling stress stressed||sweat_smile
🤣|rolling on the floor laughing|crying face funny haha happy hehe hilarious joy laugh lmao lol rofl roflmao tear||rolling_on_the_floor_laughing rofl
😂|face with tears of joy|crying feels funny haha happy hehe hilarious laugh lmao lol rofl roflmao tear||joy
🙂|slightly smiling face|happy smile||slightly_smiling_face
🙃|upside-down face|hehe smile upside-down||upside_down_face
🫠|melting face|disappear dissolve embarrassed haha heat hot liquid lol melt sarcasm sarcastic||melting_face
🫫|cracking face|breaking crumbling masking resilience reveal tension transformation||
😉|winking face|flirt heartbreaker sexy slide tease wink winks||wink
😊|smiling face with smiling eyes|blush eye glad satisfied smile||blush
😇|smiling face with halo|angel angelic angels blessed fairy fairytale fantasy happy innocent peaceful smile spirit tale||innocent
🥰|smiling face with hearts|3 adore crush heart ily love romance smile you||smiling_face_with_3_hearts smiling_face_with_three_hearts
😍|smiling face with heart-eyes|143 bae eye feels heart-eyes hearts ily kisses love romance romantic smile xoxo||heart_eyes
🤩|star-struck|excited eyes face grinning smile starry-eyed wow||star-struck grinning_face_with_star_eyes star_struck
😘|face blowing a kiss|adorbs bae flirt heart ily love lover miss muah romantic smooch xoxo you||kissing_heart
😗|kissing face|143 date dating flirt ily kiss love smooch smooches xoxo you||kissing
☺️|smiling face|happy outlined relaxed smile||relaxed
😚|kissing face with closed eyes|143 bae blush date dating eye flirt ily kisses smooches xoxo||kissing_closed_eyes
😙|kissing face with smiling eyes|143 closed date dating eye flirt ily kiss kisses love night smile||kissing_smiling_eyes
🥲|smiling face with tear|glad grateful happy joy pain proud relieved smile smiley touched||smiling_face_with_tear
😋|face savoring food|delicious eat full hungry savor smile smiling tasty um yum yummy||yum
😛|face with tongue|awesome cool nice party stuck-out sweet||stuck_out_tongue
😜|winking face with tongue|crazy epic eye funny joke loopy nutty party stuck-out wacky weirdo wink yolo||stuck_out_tongue_winking_eye
🤪|zany face|crazy eye eyes goofy large small||zany_face grinning_face_with_one_large_and_one_small_eye
😝|squinting face with tongue|closed eye eyes gross horrible omg stuck-out taste whatever yolo||stuck_out_tongue_closed_eyes
🤑|money-mouth face|money-mouth paid||money_mouth_face
🤗|smiling face with open hands|hug hugging||hugging_face hugs
🤭|face with hand over mouth|giggle giggling oops realization secret shock sudden surprise whoops||face_with_hand_over_mouth smiling_face_with_smiling_eyes_and_hand_covering_mouth hand_over_mouth
🫢|face with open eyes and hand over mouth|amazement awe disbelief embarrass gasp omg quiet scared shock surprise||face_with_open_eyes_and_hand_over_mouth
🫣|face with peeking eye|captivated embarrass hide hiding peek peep scared shy stare||face_with_peeking_eye
🤫|shushing face|quiet shh shush||shushing_face face_with_finger_covering_closed_lips
🤔|thinking face|chin consider hmm ponder pondering wondering||thinking_face thinking
🫡|saluting face|ok good luck ma’am respect salute sir troops yes||saluting_face
🤐|zipper-mouth face|keep quiet secret shut zip zipper-mouth||zipper_mouth_face
🤨|face with raised eyebrow|disapproval disbelief distrust emoji hmm mild skeptic skeptical skepticism surprise what||face_with_raised_eyebrow face_with_one_eyebrow_raised raised_eyebrow
😐|neutral face|awkward blank deadpan expressionless fine jealous meh oh shade straight unamused unhappy unimpressed whatever||neutral_face
😑|expressionless face|awkward dead fine inexpressive jealous meh not oh omg straight uh unhappy unimpressed whatever||expressionless
😶|face without mouth|awkward blank expressionless mouthless mute quiet secret silence silent speechless||no_mouth
🫥|dotted line face|depressed disappear hidden hide introvert invisible meh whatever wtv||dotted_line_face
😶‍🌫️|face in clouds|absentminded fog head||face_in_clouds
😏|smirking face|boss dapper flirt homie kidding leer shade slick sly smirk smug snicker suave suspicious swag||smirk
😒|unamused face|... bored fine jealous jel jelly pissed smh ugh uhh unhappy weird whatever||unamused
🙄|face with rolling eyes|eyeroll shade ugh whatever||face_with_rolling_eyes roll_eyes
😬|grimacing face|awk awkward dentist grimace grinning smile smiling||grimacing
😮‍💨|face exhaling|blow blowing exhale exhausted gasp groan relief sigh smiley smoke whisper whistle||face_exhaling
🤥|lying face|liar lie pinocchio||lying_face
🫨|shaking face|crazy daze earthquake omg panic shock surprise vibrate whoa wow||shaking_face
🙂‍↔️|head shaking horizontally|no shake||head_shaking_horizontally
🙂‍↕️|head shaking vertically|nod yes||head_shaking_vertically
😌|relieved face|calm peace relief zen||relieved
😔|pensive face|awful bored dejected died disappointed losing lost sad sucks||pensive
😪|sleepy face|crying good night sad sleep sleeping tired||sleepy
🤤|drooling face|||drooling_face
😴|sleeping face|bed bedtime good goodnight nap night sleep tired whatever yawn zzz||sleeping
🫩|face with bags under eyes|bored exhausted fatigued late sleepy tired weary||face_with_bags_under_eyes
😷|face with medical mask|cold dentist dermatologist doctor dr germs medicine sick||mask
🤒|face with thermometer|ill sick||face_with_thermometer
🤕|face with head-bandage|head-bandage hurt injury ouch||face_with_head_bandage
🤢|nauseated face|gross nasty sick vomit||nauseated_face
🤮|face vomiting|barf ew gross puke sick spew throw up vomit||face_vomiting face_with_open_mouth_vomiting vomiting_face
🤧|sneezing face|fever flu gesundheit sick sneeze||sneezing_face
🥵|hot face|dying feverish heat panting red-faced stroke sweating tongue||hot_face
🥶|cold face|blue blue-faced freezing frostbite icicles subzero teeth||cold_face
🥴|woozy face|dizzy drunk eyes intoxicated mouth tipsy uneven wavy||woozy_face
😵|face with crossed-out eyes|crossed-out dead dizzy feels knocked sick tired||dizzy_face
😵‍💫|face with spiral eyes|confused dizzy hypnotized omg smiley trouble whoa woah woozy||face_with_spiral_eyes
🤯|exploding head|blown explode mind mindblown no shocked way||exploding_head shocked_face_with_exploding_head
🤠|cowboy hat face|cowgirl||face_with_cowboy_hat cowboy_hat_face
🥳|partying face|bday birthday celebrate celebration excited happy hat hooray horn party||partying_face
🥸|disguised face|disguise eyebrow glasses incognito moustache mustache nose person spy tache tash||disguised_face
😎|smiling face with sunglasses|awesome beach bright bro chilling cool rad relaxed shades slay smile style swag win||sunglasses
🤓|nerd face|brainy clever expert geek gifted glasses intelligent smart||nerd_face
🧐|face with monocle|classy fancy rich stuffy wealthy||face_with_monocle monocle_face
😕|confused face|befuddled confusing dunno frown hm meh not sad sorry sure||confused
🫤|face with diagonal mouth|confused confusion disappointed doubt doubtful frustrated frustration meh skeptical unsure whatever wtv||face_with_diagonal_mouth
😟|worried face|anxious butterflies nerves nervous sad stress stressed surprised worry||worried
🙁|slightly frowning face|frown sad||slightly_frowning_face
☹️|frowning face|frown sad||white_frowning_face frowning_face
😮|face with open mouth|believe forgot omg shocked surprised sympathy unbelievable unreal whoa wow you||open_mouth
😯|hushed face|epic omg stunned surprised whoa woah||hushed
😲|astonished face|cost no omg shocked totally way||astonished
😳|flushed face|amazed awkward crazy dazed dead disbelief embarrassed geez heat hot impressed jeez what wow||flushed
🫪|distorted face|anxiety bloated panic shocked surprised vulnerable||distorted_face
🥺|pleading face|begging big eyes mercy not please pretty puppy sad why||pleading_face
🥹|face holding back tears|admiration aww cry embarrassed feelings grateful gratitude joy please proud resist sad||face_holding_back_tears
😦|frowning face with open mouth|caught frown guard scared scary surprise what wow||frowning
😧|anguished face|forgot scared scary stressed surprise unhappy what wow||anguished
😨|fearful face|afraid anxious blame fear scared worried||fearful
😰|anxious face with sweat|blue cold eek mouth nervous open rushed scared yikes||cold_sweat
😥|sad but relieved face|anxious call close complicated disappointed not sweat time whew||disappointed_relieved
😢|crying face|awful cry feels miss sad tear triste unhappy||cry
😭|loudly crying face|bawling cry sad sob tear tears unhappy||sob
😱|face screaming in fear|epic fearful munch scared scream screamer shocked surprised woah||scream
😖|confounded face|annoyed confused cringe distraught feels frustrated mad sad||confounded
😣|persevering face|concentrate concentration focus headache persevere||persevere
😞|disappointed face|awful blame dejected fail losing sad unhappy||disappointed
😓|downcast face with sweat|close cold feels headache nervous sad scared yikes||sweat
😩|weary face|crying fail feels hungry mad nooo sad sleepy tired unhappy||weary
😫|tired face|cost feels nap sad sneeze||tired_face
🥱|yawning face|bedtime bored goodnight nap night sleep sleepy tired whatever yawn zzz||yawning_face
😤|face with steam from nose|anger angry feels fume fuming furious fury mad triumph unhappy won||triumph
😡|enraged face|anger angry feels mad maddening pouting rage red shade unhappy upset||rage pout
😠|angry face|anger blame feels frustrated mad maddening rage shade unhappy upset||angry
🤬|face with symbols on mouth|censor cursing cussing mad pissed swearing||face_with_symbols_on_mouth serious_face_with_symbols_covering_mouth cursing_face
😈|smiling face with horns|demon devil evil fairy fairytale fantasy purple shade smile tale||smiling_imp
👿|angry face with horns|demon devil evil fairy fairytale fantasy imp mischievous purple shade tale||imp
💀|skull|body dead death face fairy fairytale i’m lmao monster tale yolo||skull
☠️|skull and crossbones|bone dead death face monster||skull_and_crossbones
💩|pile of poo|bs comic doo dung face fml monster poop smelly smh stink stinks stinky turd||hankey poop shit
🤡|clown face|||clown_face
👹|ogre|creature devil face fairy fairytale fantasy mask monster scary tale||japanese_ogre
👺|goblin|angry creature face fairy fairytale fantasy mask mean monster tale||japanese_goblin
👻|ghost|boo creature excited face fairy fairytale fantasy halloween haunting monster scary silly tale||ghost
👽|alien|creature extraterrestrial face fairy fairytale fantasy monster space tale ufo||alien
👾|alien monster|creature extraterrestrial face fairy fairytale fantasy game gamer games pixelated space tale ufo||space_invader
🤖|robot|face monster||robot_face robot
😺|grinning cat|animal face mouth open smile smiling||smiley_cat
😸|grinning cat with smiling eyes|animal eye face grin smile||smile_cat
😹|cat with tears of joy|animal face laugh laughing lol tear||joy_cat
😻|smiling cat with heart-eyes|animal eye face heart-eyes love smile||heart_eyes_cat
😼|cat with wry smile|animal face ironic||smirk_cat
😽|kissing cat|animal closed eye eyes face kiss||kissing_cat
🙀|weary cat|animal face oh surprised||scream_cat
😿|crying cat|animal cry face sad tear||crying_cat_face
😾|pouting cat|animal face||pouting_cat
🙈|see-no-evil monkey|embarrassed face forbidden forgot gesture hide omg prohibited scared secret smh watch||see_no_evil
🙉|hear-no-evil monkey|animal ears face forbidden gesture listen not prohibited secret shh tmi||hear_no_evil
🙊|speak-no-evil monkey|animal face forbidden gesture not oops prohibited quiet secret stealth||speak_no_evil
💌|love letter|heart mail romance valentine||love_letter
💘|heart with arrow|143 adorbs cupid date emotion ily love romance valentine||cupid
💝|heart with ribbon|143 anniversary emotion ily kisses valentine xoxo||gift_heart
💖|sparkling heart|143 emotion excited good ily kisses morning night sparkle xoxo||sparkling_heart
💗|growing heart|143 emotion excited heartpulse ily kisses muah nervous pulse xoxo||heartpulse
💓|beating heart|143 cardio emotion heartbeat ily love pulsating pulse||heartbeat
💞|revolving hearts|143 adorbs anniversary emotion heart||revolving_hearts
💕|two hearts|143 anniversary date dating emotion heart ily kisses love loving xoxo||two_hearts
💟|heart decoration|143 emotion hearth purple white||heart_decoration
❣️|heart exclamation|bang heavy mark punctuation||heavy_heart_exclamation_mark_ornament heavy_heart_exclamation
💔|broken heart|break crushed emotion heartbroken lonely sad||broken_heart
❤️‍🔥|heart on fire|burn love lust sacred||heart_on_fire
❤️‍🩹|mending heart|healthier improving recovering recuperating well||mending_heart
❤️|red heart|emotion love||heart
🩷|pink heart|143 adorable cute emotion ily like love special sweet||pink_heart
🧡|orange heart|143||orange_heart
💛|yellow heart|143 cardiac emotion ily love||yellow_heart
💚|green heart|143 emotion ily love romantic||green_heart
💙|blue heart|143 emotion ily love romance||blue_heart
🩵|light blue heart|143 cute cyan emotion ily like love sky special teal||light_blue_heart
💜|purple heart|143 bestest emotion ily love||purple_heart
🤎|brown heart|143||brown_heart
🖤|black heart|evil wicked||black_heart
🩶|grey heart|143 emotion gray ily love silver slate special||grey_heart
🤍|white heart|143||white_heart
💋|kiss mark|dating emotion heart kissing lips romance sexy||kiss
💯|hundred points|100 true a+ agree clearly definitely faithful fleek full keep perfect point score truth yup||100
💢|anger symbol|angry comic mad upset||anger
🫯|fight cloud|argument brawl debate disagreement ruckus wrestle||fight_cloud
💥|collision|bomb boom collide comic explode||boom collision
💫|dizzy|comic shining shooting star stars||dizzy
💦|sweat droplets|comic drip droplet drops splashing squirt water wet work workout||sweat_drops
💨|dashing away|cloud comic dash fart fast go gone gotta running smoke||dash
🕳️|hole|||hole
💬|speech balloon|bubble comic dialog message sms talk text typing||speech_balloon
👁️‍🗨️|eye in speech bubble|balloon witness||eye-in-speech-bubble eye_speech_bubble
🗨️|left speech bubble|balloon dialog||left_speech_bubble
🗯️|right anger bubble|angry balloon mad||right_anger_bubble
💭|thought balloon|bubble cartoon cloud comic daydream decisions dream idea invent invention realize think thoughts wonder||thought_balloon
💤|ZZZ|comic good goodnight night sleep sleeping sleepy tired||zzz

👋|waving hand|bye cya g2g greetings gtg hello hey hi later outtie ttfn ttyl wave yo you|👋🏻|wave
🤚|raised back of hand|backhand|🤚🏻|raised_back_of_hand
🖐️|hand with fingers splayed|finger raised stop|🖐🏻|raised_hand_with_fingers_splayed
✋|raised hand|5 five high stop|✋🏻|hand raised_hand
🖖|vulcan salute|finger hand hands|🖖🏻|spock-hand vulcan_salute
🫱|rightwards hand|handshake hold reach right rightward shake|🫱🏻|rightwards_hand
🫲|leftwards hand|handshake hold left leftward reach shake|🫲🏻|leftwards_hand
🫳|palm down hand|dismiss drop dropped pick shoo up|🫳🏻|palm_down_hand
🫴|palm up hand|beckon catch come hold know lift me offer tell|🫴🏻|palm_up_hand
🫷|leftwards pushing hand|block five halt high hold leftward pause push refuse slap stop wait|🫷🏻|leftwards_pushing_hand
🫸|rightwards pushing hand|block five halt high hold pause push refuse rightward slap stop wait|🫸🏻|rightwards_pushing_hand
👌|OK hand|awesome bet dope fleek fosho got gotcha legit okay pinch rad sure sweet three|👌🏻|ok_hand
🤌|pinched fingers|gesture hand hold huh interrogation patience relax sarcastic ugh what zip|🤌🏻|pinched_fingers
🤏|pinching hand|amount bit fingers little small sort|🤏🏻|pinching_hand
✌️|victory hand|peace v|✌🏻|v
🤞|crossed fingers|cross finger hand luck|🤞🏻|crossed_fingers hand_with_index_and_middle_fingers_crossed
🫰|hand with index finger and thumb crossed|<3 expensive heart love money snap|🫰🏻|hand_with_index_finger_and_thumb_crossed
🤟|love-you gesture|ily fingers hand love-you three|🤟🏻|i_love_you_hand_sign love_you_gesture
🤘|sign of the horns|finger hand rock-on|🤘🏻|the_horns sign_of_the_horns metal
🤙|call me hand|shaka hang loose|🤙🏻|call_me_hand
👈|backhand index pointing left|finger hand point|👈🏻|point_left
👉|backhand index pointing right|finger hand point|👉🏻|point_right
👆|backhand index pointing up|finger hand point|👆🏻|point_up_2
🖕|middle finger|hand|🖕🏻|middle_finger reversed_hand_with_middle_finger_extended fu
👇|backhand index pointing down|finger hand point|👇🏻|point_down
☝️|index pointing up|finger hand point this|☝🏻|point_up
🫵|index pointing at the viewer|finger hand poke you|🫵🏻|index_pointing_at_the_viewer
👍|thumbs up|+1 good hand like thumb yes|👍🏻|+1 thumbsup
👎|thumbs down|-1 bad dislike good hand no nope thumb|👎🏻|-1 thumbsdown
🫹|leftwards thumb sign|grip left neutral point that this|🫹🏻|
🫺|rightwards thumb sign|grip neutral point right that this|🫺🏻|
✊|raised fist|clenched hand punch solidarity|✊🏻|fist fist_raised
👊|oncoming fist|absolutely agree boom bro bruh bump clenched correct hand knuckle pound punch rock ttyl|👊🏻|facepunch punch fist_oncoming
🤛|left-facing fist|left-facing leftwards|🤛🏻|left-facing_fist fist_left
🤜|right-facing fist|right-facing rightwards|🤜🏻|right-facing_fist fist_right
👏|clapping hands|applause approval awesome clap congrats congratulations excited good great hand homie job nice prayed well yay|👏🏻|clap
🙌|raising hands|celebration gesture hand hooray praise raised|🙌🏻|raised_hands
🫶|heart hands|<3 love you|🫶🏻|heart_hands
👐|open hands|hand hug jazz swerve|👐🏻|open_hands
🤲|palms up together|cupped dua hands pray prayer wish|🤲🏻|palms_up_together
🤝|handshake|agreement deal hand meeting shake|🤝🏻|handshake
🙏|folded hands|appreciate ask beg blessed bow cmon five gesture hand high please pray thanks thx|🙏🏻|pray
✍️|writing hand|write|✍🏻|writing_hand
💅|nail polish|bored care cosmetics done makeup manicure whatever|💅🏻|nail_care
🤳|selfie|camera phone|🤳🏻|selfie
💪|flexed biceps|arm beast bench bodybuilder bro curls flex gains gym jacked muscle press ripped strong weightlift|💪🏻|muscle
🦾|mechanical arm|accessibility prosthetic||mechanical_arm
🦿|mechanical leg|accessibility prosthetic||mechanical_leg
🦵|leg|bent foot kick knee limb|🦵🏻|leg
🦶|foot|ankle feet kick stomp|🦶🏻|foot
👂|ear|body ears hear hearing listen listening sound|👂🏻|ear
🦻|ear with hearing aid|accessibility hard|🦻🏻|ear_with_hearing_aid
👃|nose|body noses nosey odor smell smells|👃🏻|nose
🧠|brain|intelligent smart||brain
🫀|anatomical heart|beat cardiology heartbeat organ pulse real red||anatomical_heart
🫁|lungs|breath breathe exhalation inhalation lung organ respiration||lungs
🦷|tooth|dentist pearly teeth white||tooth
🦴|bone|bones dog skeleton wishbone||bone
👀|eyes|body eye face googly look looking omg peep see seeing||eyes
👁️|eye|1 body one||eye
👅|tongue|body lick slurp||tongue
👄|mouth|beauty body kiss kissing lips lipstick||lips
🫦|biting lip|anxious bite fear flirt flirting kiss lipstick nervous sexy uncomfortable worried worry||biting_lip
👶|baby|babies children goo infant newborn pregnant young|👶🏻|baby
🧒|child|bright-eyed grandchild kid young younger|🧒🏻|child
👦|boy|bright-eyed child grandson kid son young younger|👦🏻|boy
👧|girl|virgo bright-eyed child daughter granddaughter kid young younger zodiac|👧🏻|girl
🧑|person|adult|🧑🏻|adult
👱|person: blond hair|blond-haired human|👱🏻|person_with_blond_hair blond_haired_person
👨|man|adult bro|👨🏻|man
🧔|person: beard|bearded whiskers|🧔🏻|bearded_person
🧔‍♂️|man: beard|bearded whiskers|🧔🏻‍♂️|man_with_beard man_beard
🧔‍♀️|woman: beard|bearded whiskers|🧔🏻‍♀️|woman_with_beard woman_beard
👨‍🦰|man: red hair|adult bro red hair|👨🏻‍🦰|red_haired_man
👨‍🦱|man: curly hair|adult bro curly hair|👨🏻‍🦱|curly_haired_man
👨‍🦳|man: white hair|adult bro white hair|👨🏻‍🦳|white_haired_man
👨‍🦲|man: bald|adult bro|👨🏻‍🦲|bald_man
👩|woman|adult lady|👩🏻|woman
👩‍🦰|woman: red hair|adult lady red hair|👩🏻‍🦰|red_haired_woman
🧑‍🦰|person: red hair|adult red hair|🧑🏻‍🦰|red_haired_person person_red_hair
👩‍🦱|woman: curly hair|adult curly hair lady|👩🏻‍🦱|curly_haired_woman
🧑‍🦱|person: curly hair|adult curly hair|🧑🏻‍🦱|curly_haired_person person_curly_hair
👩‍🦳|woman: white hair|adult lady white hair|👩🏻‍🦳|white_haired_woman
🧑‍🦳|person: white hair|adult white hair|🧑🏻‍🦳|white_haired_person person_white_hair
👩‍🦲|woman: bald|adult lady|👩🏻‍🦲|bald_woman
🧑‍🦲|person: bald|adult|🧑🏻‍🦲|bald_person person_bald
👱‍♀️|woman: blond hair|blond-haired blonde|👱🏻‍♀️|blond-haired-woman blond_haired_woman blonde_woman
👱‍♂️|man: blond hair|blond-haired|👱🏻‍♂️|blond-haired-man blond_haired_man
🧓|older person|adult elderly grandparent old wise|🧓🏻|older_adult
👴|old man|adult bald elderly gramps grandfather grandpa wise|👴🏻|older_man
👵|old woman|adult elderly grandma grandmother granny lady wise|👵🏻|older_woman
🙍|person frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻|person_frowning frowning_person
🙍‍♂️|man frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻‍♂️|man-frowning frowning_man
🙍‍♀️|woman frowning|annoyed disappointed disgruntled disturbed frown frustrated gesture irritated upset|🙍🏻‍♀️|woman-frowning frowning_woman
🙎|person pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻|person_with_pouting_face pouting_face
🙎‍♂️|man pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻‍♂️|man-pouting pouting_man
🙎‍♀️|woman pouting|disappointed downtrodden frown grimace scowl sulk upset whine|🙎🏻‍♀️|woman-pouting pouting_woman
🙅|person gesturing NO|forbidden gesture hand not prohibit|🙅🏻|no_good
🙅‍♂️|man gesturing NO|forbidden gesture hand not prohibit|🙅🏻‍♂️|man-gesturing-no ng_man no_good_man
🙅‍♀️|woman gesturing NO|forbidden gesture hand not prohibit|🙅🏻‍♀️|woman-gesturing-no ng_woman no_good_woman
🙆|person gesturing OK|exercise gesture hand omg|🙆🏻|ok_woman ok_person
🙆‍♂️|man gesturing OK|exercise gesture hand omg|🙆🏻‍♂️|man-gesturing-ok ok_man
🙆‍♀️|woman gesturing OK|exercise gesture hand omg|🙆🏻‍♀️|woman-gesturing-ok ok_woman
💁|person tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻|information_desk_person tipping_hand_person
💁‍♂️|man tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻‍♂️|man-tipping-hand sassy_man tipping_hand_man
💁‍♀️|woman tipping hand|fetch flick flip gossip sarcasm sarcastic sassy seriously whatever|💁🏻‍♀️|woman-tipping-hand sassy_woman tipping_hand_woman
🙋|person raising hand|gesture here know me pick question raise|🙋🏻|raising_hand
🙋‍♂️|man raising hand|gesture here know me pick question raise|🙋🏻‍♂️|man-raising-hand raising_hand_man
🙋‍♀️|woman raising hand|gesture here know me pick question raise|🙋🏻‍♀️|woman-raising-hand raising_hand_woman
🧏|deaf person|accessibility ear gesture hear|🧏🏻|deaf_person
🧏‍♂️|deaf man|accessibility ear gesture hear|🧏🏻‍♂️|deaf_man
🧏‍♀️|deaf woman|accessibility ear gesture hear|🧏🏻‍♀️|deaf_woman
🙇|person bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻|bow
🙇‍♂️|man bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻‍♂️|man-bowing bowing_man
🙇‍♀️|woman bowing|apology ask beg bow favor forgive gesture meditate meditation pity regret sorry|🙇🏻‍♀️|woman-bowing bowing_woman
🤦|person facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻|face_palm facepalm
🤦‍♂️|man facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻‍♂️|man-facepalming man_facepalming
🤦‍♀️|woman facepalming|again bewilder disbelief exasperation facepalm no not oh omg shock smh|🤦🏻‍♀️|woman-facepalming woman_facepalming
🤷|person shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻|shrug
🤷‍♂️|man shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻‍♂️|man-shrugging man_shrugging
🤷‍♀️|woman shrugging|doubt dunno guess idk ignorance indifference knows maybe shrug whatever who|🤷🏻‍♀️|woman-shrugging woman_shrugging
🧑‍⚕️|health worker|doctor healthcare nurse therapist|🧑🏻‍⚕️|health_worker
👨‍⚕️|man health worker|doctor healthcare nurse therapist|👨🏻‍⚕️|male-doctor man_health_worker
👩‍⚕️|woman health worker|doctor healthcare nurse therapist|👩🏻‍⚕️|female-doctor woman_health_worker
🧑‍🎓|student|graduate|🧑🏻‍🎓|student
👨‍🎓|man student|graduate|👨🏻‍🎓|male-student man_student
👩‍🎓|woman student|graduate|👩🏻‍🎓|female-student woman_student
🧑‍🏫|teacher|instructor lecturer professor|🧑🏻‍🏫|teacher
👨‍🏫|man teacher|instructor lecturer professor|👨🏻‍🏫|male-teacher man_teacher
👩‍🏫|woman teacher|instructor lecturer professor|👩🏻‍🏫|female-teacher woman_teacher
🧑‍⚖️|judge|justice law scales|🧑🏻‍⚖️|judge
👨‍⚖️|man judge|justice law scales|👨🏻‍⚖️|male-judge man_judge
👩‍⚖️|woman judge|justice law scales|👩🏻‍⚖️|female-judge woman_judge
🧑‍🌾|farmer|gardener rancher|🧑🏻‍🌾|farmer
👨‍🌾|man farmer|gardener rancher|👨🏻‍🌾|male-farmer man_farmer
👩‍🌾|woman farmer|gardener rancher|👩🏻‍🌾|female-farmer woman_farmer
🧑‍🍳|cook|chef|🧑🏻‍🍳|cook
👨‍🍳|man cook|chef|👨🏻‍🍳|male-cook man_cook
👩‍🍳|woman cook|chef|👩🏻‍🍳|female-cook woman_cook
🧑‍🔧|mechanic|electrician plumber tradesperson|🧑🏻‍🔧|mechanic
👨‍🔧|man mechanic|electrician plumber tradesperson|👨🏻‍🔧|male-mechanic man_mechanic
👩‍🔧|woman mechanic|electrician plumber tradesperson|👩🏻‍🔧|female-mechanic woman_mechanic
🧑‍🏭|factory worker|assembly industrial|🧑🏻‍🏭|factory_worker
👨‍🏭|man factory worker|assembly industrial|👨🏻‍🏭|male-factory-worker man_factory_worker
👩‍🏭|woman factory worker|assembly industrial|👩🏻‍🏭|female-factory-worker woman_factory_worker
🧑‍💼|office worker|architect business manager white-collar|🧑🏻‍💼|office_worker
👨‍💼|man office worker|architect business manager white-collar|👨🏻‍💼|male-office-worker man_office_worker
👩‍💼|woman office worker|architect business manager white-collar|👩🏻‍💼|female-office-worker woman_office_worker
🧑‍🔬|scientist|biologist chemist engineer mathematician physicist|🧑🏻‍🔬|scientist
👨‍🔬|man scientist|biologist chemist engineer mathematician physicist|👨🏻‍🔬|male-scientist man_scientist
👩‍🔬|woman scientist|biologist chemist engineer mathematician physicist|👩🏻‍🔬|female-scientist woman_scientist
🧑‍💻|technologist|coder computer developer inventor software|🧑🏻‍💻|technologist
👨‍💻|man technologist|coder computer developer inventor software|👨🏻‍💻|male-technologist man_technologist
👩‍💻|woman technologist|coder computer developer inventor software|👩🏻‍💻|female-technologist woman_technologist
🧑‍🎤|singer|actor entertainer rock rockstar star|🧑🏻‍🎤|singer
👨‍🎤|man singer|actor entertainer rock rockstar star|👨🏻‍🎤|male-singer man_singer
👩‍🎤|woman singer|actor entertainer rock rockstar star|👩🏻‍🎤|female-singer woman_singer
🧑‍🎨|artist|palette|🧑🏻‍🎨|artist
👨‍🎨|man artist|palette|👨🏻‍🎨|male-artist man_artist
👩‍🎨|woman artist|palette|👩🏻‍🎨|female-artist woman_artist
🧑‍✈️|pilot|plane|🧑🏻‍✈️|pilot
👨‍✈️|man pilot|plane|👨🏻‍✈️|male-pilot man_pilot
👩‍✈️|woman pilot|plane|👩🏻‍✈️|female-pilot woman_pilot
🧑‍🚀|astronaut|rocket space|🧑🏻‍🚀|astronaut
👨‍🚀|man astronaut|rocket space|👨🏻‍🚀|male-astronaut man_astronaut
👩‍🚀|woman astronaut|rocket space|👩🏻‍🚀|female-astronaut woman_astronaut
🧑‍🚒|firefighter|fire firetruck|🧑🏻‍🚒|firefighter
👨‍🚒|man firefighter|fire firetruck|👨🏻‍🚒|male-firefighter man_firefighter
👩‍🚒|woman firefighter|fire firetruck|👩🏻‍🚒|female-firefighter woman_firefighter
👮|police officer|apprehend arrest citation cop law over pulled undercover|👮🏻|cop police_officer
👮‍♂️|man police officer|apprehend arrest citation cop law over pulled undercover|👮🏻‍♂️|male-police-officer policeman
👮‍♀️|woman police officer|apprehend arrest citation cop law over pulled undercover|👮🏻‍♀️|female-police-officer policewoman
🕵️|detective|sleuth spy|🕵🏻|sleuth_or_spy detective
🕵️‍♂️|man detective|sleuth spy|🕵🏻‍♂️|male-detective male_detective
🕵️‍♀️|woman detective|sleuth spy|🕵🏻‍♀️|female-detective female_detective
💂|guard|buckingham helmet london palace|💂🏻|guardsman guard
💂‍♂️|man guard|buckingham helmet london palace|💂🏻‍♂️|male-guard guardsman
💂‍♀️|woman guard|buckingham helmet london palace|💂🏻‍♀️|female-guard guardswoman
🥷|ninja|assassin fight fighter hidden person secret skills sly soldier stealth war|🥷🏻|ninja
👷|construction worker|build fix hardhat hat man person rebuild remodel repair work|👷🏻|construction_worker
👷‍♂️|man construction worker|build fix hardhat hat rebuild remodel repair work|👷🏻‍♂️|male-construction-worker construction_worker_man
👷‍♀️|woman construction worker|build fix hardhat hat man rebuild remodel repair work|👷🏻‍♀️|female-construction-worker construction_worker_woman
🫅|person with crown|monarch noble regal royal royalty|🫅🏻|person_with_crown
🤴|prince|crown fairy fairytale fantasy king royal royalty tale|🤴🏻|prince
👸|princess|crown fairy fairytale fantasy queen royal royalty tale|👸🏻|princess
👳|person wearing turban||👳🏻|man_with_turban person_with_turban
👳‍♂️|man wearing turban||👳🏻‍♂️|man-wearing-turban man_with_turban
👳‍♀️|woman wearing turban||👳🏻‍♀️|woman-wearing-turban woman_with_turban
👲|person with skullcap|chinese cap gua guapi hat mao pi|👲🏻|man_with_gua_pi_mao
🧕|woman with headscarf|bandana head hijab kerchief mantilla tichel|🧕🏻|person_with_headscarf woman_with_headscarf
🤵|person in tuxedo|formal wedding|🤵🏻|person_in_tuxedo
🤵‍♂️|man in tuxedo|formal groom wedding|🤵🏻‍♂️|man_in_tuxedo
🤵‍♀️|woman in tuxedo|formal wedding|🤵🏻‍♀️|woman_in_tuxedo
👰|person with veil|wedding|👰🏻|bride_with_veil person_with_veil
👰‍♂️|man with veil|wedding|👰🏻‍♂️|man_with_veil
👰‍♀️|woman with veil|bride wedding|👰🏻‍♀️|woman_with_veil bride_with_veil
🤰|pregnant woman||🤰🏻|pregnant_woman
🫃|pregnant man|belly bloated full overeat|🫃🏻|pregnant_man
🫄|pregnant person|belly bloated full overeat stuffed|🫄🏻|pregnant_person
🤱|breast-feeding|baby mom mother nursing woman|🤱🏻|breast-feeding breast_feeding
👩‍🍼|woman feeding baby|feed mom mother nanny newborn nursing|👩🏻‍🍼|woman_feeding_baby
👨‍🍼|man feeding baby|dad father feed nanny newborn nursing|👨🏻‍🍼|man_feeding_baby
🧑‍🍼|person feeding baby|feed nanny newborn nursing parent|🧑🏻‍🍼|person_feeding_baby
👼|baby angel|church face fairy fairytale fantasy tale|👼🏻|angel
🎅|Santa Claus|christmas celebration fairy fantasy father holiday merry tale xmas|🎅🏻|santa
🤶|Mrs. Claus|christmas mrs celebration fairy fantasy holiday merry mother santa tale xmas|🤶🏻|mrs_claus mother_christmas
🧑‍🎄|Mx Claus|christmas celebration fairy fantasy holiday merry santa tale xmas|🧑🏻‍🎄|mx_claus
🦸|superhero|good hero superpower|🦸🏻|superhero
🦸‍♂️|man superhero|good hero superpower|🦸🏻‍♂️|male_superhero superhero_man
🦸‍♀️|woman superhero|good hero heroine superpower|🦸🏻‍♀️|female_superhero superhero_woman
🦹|supervillain|bad criminal evil superpower villain|🦹🏻|supervillain
🦹‍♂️|man supervillain|bad criminal evil superpower villain|🦹🏻‍♂️|male_supervillain supervillain_man
🦹‍♀️|woman supervillain|bad criminal evil superpower villain|🦹🏻‍♀️|female_supervillain supervillain_woman
🧙|mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻|mage
🧙‍♂️|man mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻‍♂️|male_mage mage_man
🧙‍♀️|woman mage|fantasy magic play sorcerer sorceress sorcery spell summon witch wizard|🧙🏻‍♀️|female_mage mage_woman
🧚|fairy|fairytale fantasy myth person pixie tale wings|🧚🏻|fairy
🧚‍♂️|man fairy|oberon puck fairytale fantasy myth person pixie tale wings|🧚🏻‍♂️|male_fairy fairy_man
🧚‍♀️|woman fairy|titania fairytale fantasy myth person pixie tale wings|🧚🏻‍♀️|female_fairy fairy_woman
🧛|vampire|dracula blood fangs halloween scary supernatural teeth undead|🧛🏻|vampire
🧛‍♂️|man vampire|blood fangs halloween scary supernatural teeth undead|🧛🏻‍♂️|male_vampire vampire_man
🧛‍♀️|woman vampire|blood fangs halloween scary supernatural teeth undead|🧛🏻‍♀️|female_vampire vampire_woman
🧜|merperson|creature fairytale folklore ocean sea siren trident|🧜🏻|merperson
🧜‍♂️|merman|neptune poseidon triton creature fairytale folklore ocean sea siren trident|🧜🏻‍♂️|merman
🧜‍♀️|mermaid|creature fairytale folklore merwoman ocean sea siren trident|🧜🏻‍♀️|mermaid
🧝|elf|elves enchantment fantasy folklore magic magical myth|🧝🏻|elf
🧝‍♂️|man elf|elves enchantment fantasy folklore magic magical myth|🧝🏻‍♂️|male_elf elf_man
🧝‍♀️|woman elf|elves enchantment fantasy folklore magic magical myth|🧝🏻‍♀️|female_elf elf_woman
🧞|genie|djinn fantasy jinn lamp myth rub wishes||genie
🧞‍♂️|man genie|djinn fantasy jinn lamp myth rub wishes||male_genie genie_man
🧞‍♀️|woman genie|djinn fantasy jinn lamp myth rub wishes||female_genie genie_woman
🧟|zombie|apocalypse dead halloween horror scary undead walking||zombie
🧟‍♂️|man zombie|apocalypse dead halloween horror scary undead walking||male_zombie zombie_man
🧟‍♀️|woman zombie|apocalypse dead halloween horror scary undead walking||female_zombie zombie_woman
🧌|troll|fairy fantasy monster tale trolling||troll
🫈|hairy creature|bigfoot cryptid forest giant sasquatch woodwose yeti||hairy_creature
💆|person getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻|massage
💆‍♂️|man getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻‍♂️|man-getting-massage massage_man
💆‍♀️|woman getting massage|face headache relax relaxing salon soothe spa tension therapy treatment|💆🏻‍♀️|woman-getting-massage massage_woman
💇|person getting haircut|barber beauty chop cosmetology cut groom hair parlor shears style|💇🏻|haircut
💇‍♂️|man getting haircut|barber beauty chop cosmetology cut groom hair parlor person shears style|💇🏻‍♂️|man-getting-haircut haircut_man
💇‍♀️|woman getting haircut|barber beauty chop cosmetology cut groom hair parlor person shears style|💇🏻‍♀️|woman-getting-haircut haircut_woman
🚶|person walking|amble gait hike man pace pedestrian stride stroll walk|🚶🏻|walking
🚶‍♂️|man walking|amble gait hike pace pedestrian stride stroll walk|🚶🏻‍♂️|man-walking walking_man
🚶‍♀️|woman walking|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍♀️|woman-walking walking_woman
🚶‍➡️|person walking: facing right|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍➡️|person_walking_facing_right
🚶‍♀️‍➡️|woman walking: facing right|amble gait hike man pace pedestrian stride stroll walk|🚶🏻‍♀️‍➡️|woman_walking_facing_right
🚶‍♂️‍➡️|man walking: facing right|amble gait hike pace pedestrian stride stroll walk|🚶🏻‍♂️‍➡️|man_walking_facing_right
🧍|person standing|stand|🧍🏻|standing_person
🧍‍♂️|man standing|stand|🧍🏻‍♂️|man_standing standing_man
🧍‍♀️|woman standing|stand|🧍🏻‍♀️|woman_standing standing_woman
🧎|person kneeling|kneel knees|🧎🏻|kneeling_person
🧎‍♂️|man kneeling|kneel knees|🧎🏻‍♂️|man_kneeling kneeling_man
🧎‍♀️|woman kneeling|kneel knees|🧎🏻‍♀️|woman_kneeling kneeling_woman
🧎‍➡️|person kneeling: facing right|kneel knees|🧎🏻‍➡️|person_kneeling_facing_right
🧎‍♀️‍➡️|woman kneeling: facing right|kneel knees|🧎🏻‍♀️‍➡️|woman_kneeling_facing_right
🧎‍♂️‍➡️|man kneeling: facing right|kneel knees|🧎🏻‍♂️‍➡️|man_kneeling_facing_right
🧑‍🦯|person with white cane|accessibility blind probing|🧑🏻‍🦯|person_with_probing_cane
🧑‍🦯‍➡️|person with white cane: facing right|accessibility blind probing|🧑🏻‍🦯‍➡️|person_with_white_cane_facing_right
👨‍🦯|man with white cane|accessibility blind probing|👨🏻‍🦯|man_with_probing_cane
👨‍🦯‍➡️|man with white cane: facing right|accessibility blind probing|👨🏻‍🦯‍➡️|man_with_white_cane_facing_right
👩‍🦯|woman with white cane|accessibility blind probing|👩🏻‍🦯|woman_with_probing_cane
👩‍🦯‍➡️|woman with white cane: facing right|accessibility blind probing|👩🏻‍🦯‍➡️|woman_with_white_cane_facing_right
🧑‍🦼|person in motorized wheelchair|accessibility|🧑🏻‍🦼|person_in_motorized_wheelchair
🧑‍🦼‍➡️|person in motorized wheelchair: facing right|accessibility|🧑🏻‍🦼‍➡️|person_in_motorized_wheelchair_facing_right
👨‍🦼|man in motorized wheelchair|accessibility|👨🏻‍🦼|man_in_motorized_wheelchair
👨‍🦼‍➡️|man in motorized wheelchair: facing right|accessibility|👨🏻‍🦼‍➡️|man_in_motorized_wheelchair_facing_right
👩‍🦼|woman in motorized wheelchair|accessibility|👩🏻‍🦼|woman_in_motorized_wheelchair
👩‍🦼‍➡️|woman in motorized wheelchair: facing right|accessibility|👩🏻‍🦼‍➡️|woman_in_motorized_wheelchair_facing_right
🧑‍🦽|person in manual wheelchair|accessibility|🧑🏻‍🦽|person_in_manual_wheelchair
🧑‍🦽‍➡️|person in manual wheelchair: facing right|accessibility|🧑🏻‍🦽‍➡️|person_in_manual_wheelchair_facing_right
👨‍🦽|man in manual wheelchair|accessibility|👨🏻‍🦽|man_in_manual_wheelchair
👨‍🦽‍➡️|man in manual wheelchair: facing right|accessibility|👨🏻‍🦽‍➡️|man_in_manual_wheelchair_facing_right
👩‍🦽|woman in manual wheelchair|accessibility|👩🏻‍🦽|woman_in_manual_wheelchair
👩‍🦽‍➡️|woman in manual wheelchair: facing right|accessibility|👩🏻‍🦽‍➡️|woman_in_manual_wheelchair_facing_right
🏃|person running|fast hurry marathon move quick race racing run rush speed|🏃🏻|runner running
🏃‍♂️|man running|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♂️|man-running running_man
🏃‍♀️|woman running|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♀️|woman-running running_woman
🏃‍➡️|person running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍➡️|person_running_facing_right
🏃‍♀️‍➡️|woman running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♀️‍➡️|woman_running_facing_right
🏃‍♂️‍➡️|man running: facing right|fast hurry marathon move quick race racing run rush speed|🏃🏻‍♂️‍➡️|man_running_facing_right
🧑‍🩰|ballet dancer||🧑🏻‍🩰|ballet_dancer
💃|woman dancing|dance dancer elegant festive flair flamenco groove let’s salsa tango|💃🏻|dancer woman_dancing
🕺|man dancing|dance dancer elegant festive flair flamenco groove let’s salsa tango|🕺🏻|man_dancing
🕴️|person in suit levitating|business|🕴🏻|man_in_business_suit_levitating business_suit_levitating
👯|people with bunny ears|bestie bff counterpart dancer double ear identical pair party partying soulmate twin twinsies|👯🏻|dancers
👯‍♂️|men with bunny ears|bestie bff counterpart dancer double ear identical pair party partying people soulmate twin twinsies|👯🏻‍♂️|men-with-bunny-ears-partying man-with-bunny-ears-partying dancing_men
👯‍♀️|women with bunny ears|bestie bff counterpart dancer double ear identical pair party partying people soulmate twin twinsies|👯🏻‍♀️|women-with-bunny-ears-partying woman-with-bunny-ears-partying dancing_women
🧖|person in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻|person_in_steamy_room sauna_person
🧖‍♂️|man in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻‍♂️|man_in_steamy_room sauna_man
🧖‍♀️|woman in steamy room|day luxurious pamper relax sauna spa steam steambath unwind|🧖🏻‍♀️|woman_in_steamy_room sauna_woman
🧗|person climbing|climb climber mountain rock scale up|🧗🏻|person_climbing climbing
🧗‍♂️|man climbing|climb climber mountain rock scale up|🧗🏻‍♂️|man_climbing climbing_man
🧗‍♀️|woman climbing|climb climber mountain rock scale up|🧗🏻‍♀️|woman_climbing climbing_woman
🤺|person fencing|fencer sword||fencer person_fencing
🏇|horse racing|jockey racehorse riding sport|🏇🏻|horse_racing
⛷️|skier|ski snow||skier
🏂|snowboarder|ski snow snowboard sport|🏂🏻|snowboarder
🏌️|person golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻|golfer golfing
🏌️‍♂️|man golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻‍♂️|man-golfing golfing_man
🏌️‍♀️|woman golfing|ball birdie caddy driving golf green pga putt range tee|🏌🏻‍♀️|woman-golfing golfing_woman
🏄|person surfing|beach ocean sport surf surfer swell waves|🏄🏻|surfer
🏄‍♂️|man surfing|beach ocean sport surf surfer swell waves|🏄🏻‍♂️|man-surfing surfing_man
🏄‍♀️|woman surfing|beach ocean person sport surf surfer swell waves|🏄🏻‍♀️|woman-surfing surfing_woman
🚣|person rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻|rowboat
🚣‍♂️|man rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻‍♂️|man-rowing-boat rowing_man
🚣‍♀️|woman rowing boat|canoe cruise fishing lake oar paddle raft river row rowboat|🚣🏻‍♀️|woman-rowing-boat rowing_woman
🏊|person swimming|freestyle sport swim swimmer triathlon|🏊🏻|swimmer
🏊‍♂️|man swimming|freestyle sport swim swimmer triathlon|🏊🏻‍♂️|man-swimming swimming_man
🏊‍♀️|woman swimming|freestyle man sport swim swimmer triathlon|🏊🏻‍♀️|woman-swimming swimming_woman
⛹️|person bouncing ball|athletic basketball championship dribble net player throw|⛹🏻|person_with_ball bouncing_ball_person
⛹️‍♂️|man bouncing ball|athletic basketball championship dribble net player throw|⛹🏻‍♂️|man-bouncing-ball basketball_man bouncing_ball_man
⛹️‍♀️|woman bouncing ball|athletic basketball championship dribble net player throw|⛹🏻‍♀️|woman-bouncing-ball basketball_woman bouncing_ball_woman
🏋️|person lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻|weight_lifter weight_lifting
🏋️‍♂️|man lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻‍♂️|man-lifting-weights weight_lifting_man
🏋️‍♀️|woman lifting weights|barbell bodybuilder deadlift lifter powerlifting weight weightlifter workout|🏋🏻‍♀️|woman-lifting-weights weight_lifting_woman
🚴|person biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻|bicyclist
🚴‍♂️|man biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻‍♂️|man-biking biking_man
🚴‍♀️|woman biking|bicycle bicyclist bike cycle cyclist riding sport|🚴🏻‍♀️|woman-biking biking_woman
🚵|person mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻|mountain_bicyclist
🚵‍♂️|man mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻‍♂️|man-mountain-biking mountain_biking_man
🚵‍♀️|woman mountain biking|bicycle bicyclist bike cycle cyclist riding sport|🚵🏻‍♀️|woman-mountain-biking mountain_biking_woman
🤸|person cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻|person_doing_cartwheel cartwheeling
🤸‍♂️|man cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻‍♂️|man-cartwheeling man_cartwheeling
🤸‍♀️|woman cartwheeling|active cartwheel excited flip gymnastics happy somersault|🤸🏻‍♀️|woman-cartwheeling woman_cartwheeling
🤼|people wrestling|combat duel grapple ring tournament wrestle|🤼🏻|wrestlers wrestling
🤼‍♂️|men wrestling|combat duel grapple ring tournament wrestle|🤼🏻‍♂️|man-wrestling men_wrestling
🤼‍♀️|women wrestling|combat duel grapple ring tournament wrestle|🤼🏻‍♀️|woman-wrestling women_wrestling
🤽|person playing water polo|sport swimming waterpolo|🤽🏻|water_polo
🤽‍♂️|man playing water polo|sport swimming waterpolo|🤽🏻‍♂️|man-playing-water-polo man_playing_water_polo
🤽‍♀️|woman playing water polo|sport swimming waterpolo|🤽🏻‍♀️|woman-playing-water-polo woman_playing_water_polo
🤾|person playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻|handball handball_person
🤾‍♂️|man playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻‍♂️|man-playing-handball man_playing_handball
🤾‍♀️|woman playing handball|athletics ball catch chuck hurl lob pitch sport throw toss|🤾🏻‍♀️|woman-playing-handball woman_playing_handball
🤹|person juggling|act balance balancing handle juggle manage multitask skill|🤹🏻|juggling juggling_person
🤹‍♂️|man juggling|act balance balancing handle juggle manage multitask skill|🤹🏻‍♂️|man-juggling man_juggling
🤹‍♀️|woman juggling|act balance balancing handle juggle manage multitask skill|🤹🏻‍♀️|woman-juggling woman_juggling
🧘|person in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻|person_in_lotus_position lotus_position
🧘‍♂️|man in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻‍♂️|man_in_lotus_position lotus_position_man
🧘‍♀️|woman in lotus position|cross legged legs meditation peace relax serenity yoga yogi zen|🧘🏻‍♀️|woman_in_lotus_position lotus_position_woman
🛀|person taking bath|bathtub tub|🛀🏻|bath
🛌|person in bed|bedtime good goodnight hotel nap night sleep tired zzz|🛌🏻|sleeping_accommodation sleeping_bed
🧑‍🤝‍🧑|people holding hands|bae bestie bff couple dating flirt friends hand hold twins|🧑🏻‍🤝‍🧑🏻|people_holding_hands
👭|women holding hands|bae bestie bff couple dating flirt friends girls hand hold sisters twins|👭🏻|two_women_holding_hands women_holding_hands
👫|woman and man holding hands|bae bestie bff couple dating flirt friends hand hold twins|👫🏻|man_and_woman_holding_hands woman_and_man_holding_hands couple
👬|men holding hands|bae bestie bff boys brothers couple dating flirt friends hand hold twins|👬🏻|two_men_holding_hands men_holding_hands
💏|kiss|anniversary babe bae couple date dating heart love mwah person romance together xoxo|💏🏻|couplekiss
👩‍❤️‍💋‍👨|kiss: woman, man|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👩🏻‍❤️‍💋‍👨🏻|woman-kiss-man couplekiss_man_woman
👨‍❤️‍💋‍👨|kiss: man, man|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👨🏻‍❤️‍💋‍👨🏻|man-kiss-man couplekiss_man_man
👩‍❤️‍💋‍👩|kiss: woman, woman|anniversary babe bae couple date dating heart love mwah person romance together xoxo|👩🏻‍❤️‍💋‍👩🏻|woman-kiss-woman couplekiss_woman_woman
💑|couple with heart|anniversary babe bae dating kiss love person relationship romance together you|💑🏻|couple_with_heart
👩‍❤️‍👨|couple with heart: woman, man|anniversary babe bae dating kiss love person relationship romance together you|👩🏻‍❤️‍👨🏻|woman-heart-man couple_with_heart_woman_man
👨‍❤️‍👨|couple with heart: man, man|anniversary babe bae dating kiss love person relationship romance together you|👨🏻‍❤️‍👨🏻|man-heart-man couple_with_heart_man_man
👩‍❤️‍👩|couple with heart: woman, woman|anniversary babe bae dating kiss love person relationship romance together you|👩🏻‍❤️‍👩🏻|woman-heart-woman couple_with_heart_woman_woman
👨‍👩‍👦|family: man, woman, boy|child||man-woman-boy family_man_woman_boy
👨‍👩‍👧|family: man, woman, girl|child||man-woman-girl family_man_woman_girl
👨‍👩‍👧‍👦|family: man, woman, girl, boy|child||man-woman-girl-boy family_man_woman_girl_boy
👨‍👩‍👦‍👦|family: man, woman, boy, boy|child||man-woman-boy-boy family_man_woman_boy_boy
👨‍👩‍👧‍👧|family: man, woman, girl, girl|child||man-woman-girl-girl family_man_woman_girl_girl
👨‍👨‍👦|family: man, man, boy|child||man-man-boy family_man_man_boy
👨‍👨‍👧|family: man, man, girl|child||man-man-girl family_man_man_girl
👨‍👨‍👧‍👦|family: man, man, girl, boy|child||man-man-girl-boy family_man_man_girl_boy
👨‍👨‍👦‍👦|family: man, man, boy, boy|child||man-man-boy-boy family_man_man_boy_boy
👨‍👨‍👧‍👧|family: man, man, girl, girl|child||man-man-girl-girl family_man_man_girl_girl
👩‍👩‍👦|family: woman, woman, boy|child||woman-woman-boy family_woman_woman_boy
👩‍👩‍👧|family: woman, woman, girl|child||woman-woman-girl family_woman_woman_girl
👩‍👩‍👧‍👦|family: woman, woman, girl, boy|child||woman-woman-girl-boy family_woman_woman_girl_boy
👩‍👩‍👦‍👦|family: woman, woman, boy, boy|child||woman-woman-boy-boy family_woman_woman_boy_boy
👩‍👩‍👧‍👧|family: woman, woman, girl, girl|child||woman-woman-girl-girl family_woman_woman_girl_girl
👨‍👦|family: man, boy|child||man-boy family_man_boy
👨‍👦‍👦|family: man, boy, boy|child||man-boy-boy family_man_boy_boy
👨‍👧|family: man, girl|child||man-girl family_man_girl
👨‍👧‍👦|family: man, girl, boy|child||man-girl-boy family_man_girl_boy
👨‍👧‍👧|family: man, girl, girl|child||man-girl-girl family_man_girl_girl
👩‍👦|family: woman, boy|child||woman-boy family_woman_boy
👩‍👦‍👦|family: woman, boy, boy|child||woman-boy-boy family_woman_boy_boy
👩‍👧|family: woman, girl|child||woman-girl family_woman_girl
👩‍👧‍👦|family: woman, girl, boy|child||woman-girl-boy family_woman_girl_boy
👩‍👧‍👧|family: woman, girl, girl|child||woman-girl-girl family_woman_girl_girl
🗣️|speaking head|face silhouette speak||speaking_head_in_silhouette speaking_head
👤|bust in silhouette|mysterious shadow||bust_in_silhouette
👥|busts in silhouette|bff bust everyone friend friends people||busts_in_silhouette
🫂|people hugging|comfort embrace farewell friendship goodbye hello hug love thanks||people_hugging
👪|family|child||family
🧑‍🧑‍🧒|family: adult, adult, child|||family_adult_adult_child
🧑‍🧑‍🧒‍🧒|family: adult, adult, child, child|||family_adult_adult_child_child
🧑‍🧒|family: adult, child|||family_adult_child
🧑‍🧒‍🧒|family: adult, child, child|||family_adult_child_child
👣|footprints|barefoot clothing footprint omw print walk||footprints
🫆|fingerprint|clue crime detective forensics identity mystery print safety trace||fingerprint

🐵|monkey face|animal banana||monkey_face
🐒|monkey|animal banana||monkey
🦍|gorilla|animal||gorilla
🦧|orangutan|animal ape monkey||orangutan
🐶|dog face|adorbs animal pet puppies puppy||dog
🐕|dog|animal animals dogs pet||dog2
🦮|guide dog|accessibility animal blind||guide_dog
🐕‍🦺|service dog|accessibility animal assistance||service_dog
🐩|poodle|animal dog fluffy||poodle
🐺|wolf|animal face||wolf
🦊|fox|animal face||fox_face
🦝|raccoon|animal curious sly||raccoon
🐱|cat face|animal kitten kitty pet||cat
🐈|cat|animal animals cats kitten pet||cat2
🐈‍⬛|black cat|animal feline halloween meow unlucky||black_cat
🦁|lion|leo alpha animal face mane order rawr roar safari strong zodiac||lion_face lion
🐯|tiger face|animal big cat predator||tiger
🐅|tiger|animal big cat predator zoo||tiger2
🐆|leopard|animal big cat predator zoo||leopard
🐴|horse face|animal dressage equine farm horses||horse
🫎|moose|alces animal antlers elk mammal||moose
🫏|donkey|animal ass burro hinny mammal mule stubborn||donkey
🐎|horse|animal equestrian farm racehorse racing||racehorse
🦄|unicorn|face||unicorn_face unicorn
🦓|zebra|animal stripe||zebra_face zebra
🦌|deer|animal||deer
🦬|bison|animal buffalo herd wisent||bison
🐮|cow face|animal farm milk moo||cow
🐂|ox|taurus animal animals bull farm zodiac||ox
🐃|water buffalo|animal zoo||water_buffalo
🐄|cow|animal animals farm milk moo||cow2
🐷|pig face|animal bacon farm pork||pig
🐖|pig|animal bacon farm pork sow||pig2
🐗|boar|animal pig||boar
🐽|pig nose|animal face farm smell snout||pig_nose
🐏|ram|aries animal horns male sheep zodiac zoo||ram
🐑|ewe|animal baa farm female fluffy lamb sheep wool||sheep
🐐|goat|capricorn animal farm milk zodiac||goat
🐪|camel|animal desert dromedary hump one||dromedary_camel
🐫|two-hump camel|animal bactrian desert two-hump||camel
🦙|llama|alpaca animal guanaco vicuña wool||llama
🦒|giraffe|animal spots||giraffe_face giraffe
🐘|elephant|animal||elephant
🦣|mammoth|animal extinction large tusk wooly||mammoth
🦏|rhinoceros|animal||rhinoceros
🦛|hippopotamus|animal hippo||hippopotamus
🐭|mouse face|animal||mouse
🐁|mouse|animal animals||mouse2
🐀|rat|animal||rat
🐹|hamster|animal face pet||hamster
🐰|rabbit face|animal bunny pet||rabbit
🐇|rabbit|animal bunny pet||rabbit2
🐿️|chipmunk|animal squirrel||chipmunk
🦫|beaver|animal dam teeth||beaver
🦔|hedgehog|animal spiny||hedgehog
🦇|bat|animal vampire||bat
🐻|bear|animal face grizzly growl honey||bear
🐻‍❄️|polar bear|animal arctic white||polar_bear
🐨|koala|animal australia bear down face marsupial under||koala
🐼|panda|animal bamboo face||panda_face
🦥|sloth|lazy slow||sloth
🦦|otter|animal fishing playful||otter
🦨|skunk|animal stink||skunk
🦘|kangaroo|animal joey jump marsupial||kangaroo
🦡|badger|animal honey pester||badger
🐾|paw prints|feet paws print||feet paw_prints
🦃|turkey|bird gobble thanksgiving||turkey
🐔|chicken|animal bird ornithology||chicken
🐓|rooster|animal bird ornithology||rooster
🐣|hatching chick|animal baby bird egg||hatching_chick
🐤|baby chick|animal bird ornithology||baby_chick
🐥|front-facing baby chick|animal bird front-facing newborn ornithology||hatched_chick
🐦|bird|animal ornithology||bird
🐧|penguin|animal antarctica bird ornithology||penguin
🕊️|dove|bird fly ornithology peace||dove_of_peace dove
🦅|eagle|animal bird ornithology||eagle
🦆|duck|animal bird ornithology||duck
🦢|swan|animal bird cygnet duckling ornithology ugly||swan
🦉|owl|animal bird ornithology wise||owl
🦤|dodo|animal bird extinction large ornithology||dodo
🪶|feather|bird flight light plumage||feather
🦩|flamingo|animal bird flamboyant ornithology tropical||flamingo
🦚|peacock|animal bird colorful ornithology ostentatious peahen pretty proud||peacock
🦜|parrot|animal bird ornithology pirate talk||parrot
🪽|wing|angelic ascend aviation bird fly flying heavenly mythology soar||wing
🐦‍⬛|black bird|animal beak caw corvid crow ornithology raven rook||black_bird
🪿|goose|animal bird duck flock fowl gaggle gander geese honk ornithology silly||goose
🐦‍🔥|phoenix|ascend ascension emerge fantasy firebird glory immortal rebirth reincarnation reinvent renewal revival revive rise transform||phoenix
🐸|frog|animal face||frog
🐊|crocodile|animal zoo||crocodile
🐢|turtle|animal terrapin tortoise||turtle
🦎|lizard|animal reptile||lizard
🐍|snake|ophiuchus animal bearer serpent zodiac||snake
🐲|dragon face|animal fairy fairytale tale||dragon_face
🐉|dragon|animal fairy fairytale knights tale||dragon
🦕|sauropod|brachiosaurus brontosaurus dinosaur diplodocus||sauropod
🦖|T-Rex|tyrannosaurus dinosaur||t-rex
🐳|spouting whale|animal beach face ocean||whale
🐋|whale|animal beach ocean||whale2
🐬|dolphin|animal beach flipper ocean||dolphin flipper
🫍|orca|marine ocean whale||orca
🦭|seal|animal lion ocean sea||seal
🐟|fish|pisces animal dinner fishes fishing zodiac||fish
🐠|tropical fish|animal fishes||tropical_fish
🐡|blowfish|animal fish||blowfish
🦈|shark|animal fish||shark
🐙|octopus|animal creature ocean||octopus
🐚|spiral shell|animal beach conch sea||shell
🪸|coral|change climate ocean reef sea||coral
🪼|jellyfish|animal aquarium burn invertebrate jelly life marine ocean ouch plankton sea sting stinger tentacles||jellyfish
🦀|crab|cancer zodiac||crab
🦞|lobster|animal bisque claws seafood||lobster
🦐|shrimp|food shellfish small||shrimp
🦑|squid|animal food mollusk||squid
🦪|oyster|diving pearl||oyster
🐌|snail|animal escargot garden nature slug||snail
🦋|butterfly|insect pretty||butterfly
🫌|monarch butterfly|caterpillar change fragile hope insect metamorphosis migration transformation||
🐛|bug|animal garden insect||bug
🐜|ant|animal garden insect||ant
🐝|honeybee|animal bee bumblebee honey insect nature spring||bee honeybee
🪲|beetle|animal bug insect||beetle
🐞|lady beetle|animal garden insect ladybird ladybug nature||ladybug lady_beetle
🦗|cricket|orthoptera animal bug grasshopper insect||cricket
🪳|cockroach|animal insect pest roach||cockroach
🕷️|spider|animal insect||spider
🕸️|spider web|||spider_web
🦂|scorpion|scorpio scorpius zodiac||scorpion
🦟|mosquito|bite disease fever insect malaria pest virus||mosquito
🪰|fly|animal disease insect maggot pest rotting||fly
🪱|worm|animal annelid earthworm parasite||worm
🦠|microbe|amoeba bacteria science virus||microbe
💐|bouquet|anniversary birthday date flower love plant romance||bouquet
🌸|cherry blossom|flower plant spring springtime||cherry_blossom
💮|white flower|||white_flower
🪷|lotus|buddhism hinduism beauty calm flower peace purity serenity||lotus
🏵️|rosette|plant||rosette
🌹|rose|beauty elegant flower love plant red valentine||rose
🥀|wilted flower|dying||wilted_flower
🌺|hibiscus|flower plant||hibiscus
🌻|sunflower|flower outdoors plant sun||sunflower
🌼|blossom|buttercup dandelion flower plant||blossom
🌷|tulip|blossom flower growth plant||tulip
🪻|hyacinth|bloom bluebonnet flower indigo lavender lilac lupine plant purple shrub snapdragon spring violet||hyacinth
🌱|seedling|plant sapling sprout young||seedling
🪴|potted plant|decor grow house nurturing pot||potted_plant
🌲|evergreen tree|christmas forest pine||evergreen_tree
🌳|deciduous tree|forest green habitat shedding||deciduous_tree
🌴|palm tree|beach plant tropical||palm_tree
🌵|cactus|desert drought nature plant||cactus
🌾|sheaf of rice|ear grain grains plant||ear_of_rice
🌿|herb|leaf plant||herb
☘️|shamrock|irish plant||shamrock
🍀|four leaf clover|4 four-leaf irish lucky plant||four_leaf_clover
🍁|maple leaf|falling||maple_leaf
🍂|fallen leaf|autumn fall falling||fallen_leaf
🍃|leaf fluttering in wind|blow flutter||leaves
🪹|empty nest|branch home nesting||empty_nest
🪺|nest with eggs|bird branch egg nesting||nest_with_eggs
🍄|mushroom|fungus toadstool||mushroom
🪾|leafless tree|bare barren branches dead drought trunk winter wood||leafless_tree

🍇|grapes|dionysus fruit grape||grapes
🍈|melon|cantaloupe fruit||melon
🍉|watermelon|fruit||watermelon
🍊|tangerine|c citrus fruit nectarine orange vitamin||tangerine mandarin orange
🍋|lemon|citrus fruit sour||lemon
🍋‍🟩|lime|acidity citrus cocktail fruit garnish key margarita mojito refreshing salsa sour tangy tequila tropical zest||lime
🍌|banana|fruit potassium||banana
🍍|pineapple|colada fruit pina tropical||pineapple
🥭|mango|food fruit tropical||mango
🍎|red apple|diet food fruit health ripe||apple
🍏|green apple|fruit||green_apple
🍐|pear|fruit||pear
🍑|peach|fruit||peach
🍒|cherries|berries cherry fruit red||cherries
🍓|strawberry|berry fruit||strawberry
🫐|blueberries|berries berry bilberry blue blueberry food fruit||blueberries
🥝|kiwi fruit|food||kiwifruit kiwi_fruit
🍅|tomato|food fruit vegetable||tomato
🫒|olive|food||olive
🥥|coconut|colada palm piña||coconut
🥑|avocado|food fruit||avocado
🍆|eggplant|aubergine vegetable||eggplant
🥔|potato|food vegetable||potato
🥕|carrot|food vegetable||carrot
🌽|ear of corn|crops farm maize maze||corn
🌶️|hot pepper|||hot_pepper
🫑|bell pepper|capsicum food vegetable||bell_pepper
🥒|cucumber|food pickle vegetable||cucumber
🫝|pickle|brine condiment cucumber ferment gherkin relish trouble||
🥬|leafy green|bok burgers cabbage choy kale lettuce salad||leafy_green
🥦|broccoli|cabbage wild||broccoli
🧄|garlic|flavoring||garlic
🧅|onion|flavoring||onion
🥜|peanuts|food nut peanut vegetable||peanuts
🫘|beans|food kidney legume small||beans
🌰|chestnut|almond plant||chestnut
🫚|ginger root|beer health herb natural spice||ginger_root
🫛|pea pod|beans beanstalk edamame legume soybean vegetable veggie||pea_pod
🍄‍🟫|brown mushroom|food fungi fungus nature pizza portobello shiitake shroom spore sprout toppings truffle vegetable vegetarian veggie||brown_mushroom
🫜|root vegetable|beet food garden radish salad turnip vegetarian||root_vegetable
🍞|bread|carbs food grain loaf restaurant toast wheat||bread
🥐|croissant|bread breakfast crescent food french roll||croissant
🥖|baguette bread|food french||baguette_bread
🫓|flatbread|arepa bread food gordita lavash naan pita||flatbread
🥨|pretzel|convoluted twisted||pretzel
🥯|bagel|bakery bread breakfast schmear||bagel
🥞|pancakes|breakfast crêpe food hotcake pancake||pancakes
🧇|waffle|breakfast indecisive iron||waffle
🧀|cheese wedge|||cheese_wedge cheese
🍖|meat on bone|||meat_on_bone
🍗|poultry leg|bone chicken drumstick hungry turkey||poultry_leg
🥩|cut of meat|chop lambchop porkchop red steak||cut_of_meat
🥓|bacon|breakfast food meat||bacon
🍔|hamburger|burger eat fast food hungry||hamburger
🍟|french fries|fast food||fries
🍕|pizza|cheese food hungry pepperoni slice||pizza
🌭|hot dog|frankfurter hotdog sausage||hotdog
🥪|sandwich|bread||sandwich
🌮|taco|mexican||taco
🌯|burrito|mexican wrap||burrito
🫔|tamale|food mexican pamonha wrapped||tamale
🥙|stuffed flatbread|falafel food gyro kebab||stuffed_flatbread
🧆|falafel|chickpea meatball||falafel
🥚|egg|breakfast food||egg
🍳|cooking|breakfast easy egg fry frying over pan restaurant side sunny up||fried_egg cooking
🥘|shallow pan of food|casserole paella||shallow_pan_of_food
🍲|pot of food|soup stew||stew
🫕|fondue|cheese chocolate food melted pot ski||fondue
🥣|bowl with spoon|breakfast cereal congee oatmeal porridge||bowl_with_spoon
🥗|green salad|food||green_salad
🍿|popcorn|corn movie pop||popcorn
🧈|butter|dairy||butter
🧂|salt|condiment flavor mad salty shaker taste upset||salt
🥫|canned food|can||canned_food
🍱|bento box|food||bento
🍘|rice cracker|food||rice_cracker
🍙|rice ball|japanese food||rice_ball
🍚|cooked rice|food||rice
🍛|curry rice|food||curry
🍜|steaming bowl|chopsticks food noodle pho ramen soup||ramen
🍝|spaghetti|food meatballs pasta restaurant||spaghetti
🍠|roasted sweet potato|food||sweet_potato
🍢|oden|food kebab restaurant seafood skewer stick||oden
🍣|sushi|food||sushi
🍤|fried shrimp|prawn tempura||fried_shrimp
🍥|fish cake with swirl|food pastry restaurant||fish_cake
🥮|moon cake|autumn festival yuèbǐng||moon_cake
🍡|dango|japanese dessert skewer stick sweet||dango
🥟|dumpling|empanada gyōza jiaozi pierogi potsticker||dumpling
🥠|fortune cookie|prophecy||fortune_cookie
🥡|takeout box|chopsticks delivery food oyster pail||takeout_box
🍦|soft ice cream|dessert food icecream restaurant serve sweet||icecream
🍧|shaved ice|dessert restaurant sweet||shaved_ice
🍨|ice cream|dessert food restaurant sweet||ice_cream
🍩|doughnut|breakfast dessert donut food sweet||doughnut
🍪|cookie|chip chocolate dessert sweet||cookie
🎂|birthday cake|bday celebration dessert happy pastry sweet||birthday
🍰|shortcake|cake dessert pastry slice sweet||cake
🧁|cupcake|bakery dessert sprinkles sugar sweet treat||cupcake
🥧|pie|apple filling fruit meat pastry pumpkin slice||pie
🍫|chocolate bar|candy dessert halloween sweet tooth||chocolate_bar
🍬|candy|cavities dessert halloween restaurant sweet tooth wrapper||candy
🍭|lollipop|candy dessert food restaurant sweet||lollipop
🍮|custard|dessert pudding sweet||custard
🍯|honey pot|barrel bear food honeypot jar sweet||honey_pot
🍼|baby bottle|babies birth born drink infant milk newborn||baby_bottle
🥛|glass of milk|drink||glass_of_milk milk_glass
☕|hot beverage|cafe caffeine chai coffee drink morning steaming tea||coffee
🫖|teapot|brew drink food pot tea||teapot
🍵|teacup without handle|beverage cup drink oolong tea||tea
🍶|sake|bar beverage bottle cup drink restaurant||sake
🍾|bottle with popping cork|bar drink||champagne
🍷|wine glass|alcohol bar beverage booze club drink drinking drinks restaurant||wine_glass
🍸|cocktail glass|alcohol bar booze club drink drinking drinks mad martini men||cocktail
🍹|tropical drink|alcohol bar booze club cocktail drinking drinks drunk mai party tai tropics||tropical_drink
🍺|beer mug|alcohol ale bar booze drink drinking drinks octoberfest oktoberfest pint stein summer||beer
🍻|clinking beer mugs|alcohol bar booze bottoms cheers clink drinking drinks||beers
🥂|clinking glasses|celebrate clink drink glass||clinking_glasses
🥃|tumbler glass|liquor scotch shot whiskey whisky||tumbler_glass
🫗|pouring liquid|accident drink empty glass oops pour spill water||pouring_liquid
🥤|cup with straw|drink juice malt soda soft water||cup_with_straw
🧋|bubble tea|boba food milk pearl||bubble_tea
🧃|beverage box|juice straw sweet||beverage_box
🧉|mate|drink||mate_drink mate
🧊|ice|cold cube iceberg||ice_cube
🥢|chopsticks|hashi jeotgarak kuaizi||chopsticks
🍽️|fork and knife with plate|cooking dinner eat||knife_fork_plate plate_with_cutlery
🍴|fork and knife|breakfast breaky cooking cutlery delicious dinner eat feed food hungry lunch restaurant yum yummy||fork_and_knife
🥄|spoon|eat tableware||spoon
🔪|kitchen knife|chef cooking hocho tool weapon||hocho knife
🫙|jar|condiment container empty nothing sauce store||jar
🏺|amphora|aquarius cooking drink jug tool weapon zodiac||amphora

🌍|globe showing Europe-Africa|europe-africa earth world||earth_africa
🌎|globe showing Americas|earth world||earth_americas
🌏|globe showing Asia-Australia|asia-australia earth world||earth_asia
🌐|globe with meridians|earth internet web world worldwide||globe_with_meridians
🗺️|world map|||world_map
🗾|map of Japan|||japan
🧭|compass|direction magnetic navigation orienteering||compass
🏔️|snow-capped mountain|cold snow-capped||snow_capped_mountain mountain_snow
⛰️|mountain|||mountain
🛘|landslide|avalanche danger disaster earthquake mountain mudslide rocks||landslide
🌋|volcano|eruption mountain nature||volcano
🗻|mount fuji|mountain nature||mount_fuji
🏕️|camping|||camping
🏖️|beach with umbrella|||beach_with_umbrella beach_umbrella
🏜️|desert|||desert
🏝️|desert island|||desert_island
🏞️|national park|||national_park
🏟️|stadium|||stadium
🏛️|classical building|||classical_building
🏗️|building construction|crane||building_construction
🧱|brick|bricks clay mortar wall||bricks
🪨|rock|boulder heavy solid stone tough||rock
🪵|wood|log lumber timber||wood
🛖|hut|home house roundhouse shelter yurt||hut
🏘️|houses|house||house_buildings houses
🏚️|derelict house|home||derelict_house_building derelict_house
🏠|house|building country heart home ranch settle simple suburban suburbia where||house
🏡|house with garden|building country heart home ranch settle simple suburban suburbia where||house_with_garden
🏢|office building|city cubical job||office
🏣|Japanese post office|building||post_office
🏤|post office|european building||european_post_office
🏥|hospital|building doctor medicine||hospital
🏦|bank|building||bank
🏨|hotel|building||hotel
🏩|love hotel|building||love_hotel
🏪|convenience store|24 building hours||convenience_store
🏫|school|building||school
🏬|department store|building||department_store
🏭|factory|building||factory
🏯|Japanese castle|building||japanese_castle
🏰|castle|european building||european_castle
💒|wedding|chapel hitched nuptials romance||wedding
🗼|Tokyo tower|||tokyo_tower
🗽|Statue of Liberty|new ny nyc york||statue_of_liberty
⛪|church|christian bless chapel cross religion||church
🕌|mosque|muslim islam masjid religion||mosque
🛕|hindu temple|||hindu_temple
🕍|synagogue|jew jewish judaism religion temple||synagogue
⛩️|shinto shrine|religion||shinto_shrine
🕋|kaaba|muslim hajj islam religion umrah||kaaba
⛲|fountain|||fountain
⛺|tent|camping||tent
🌁|foggy|fog||foggy
🌃|night with stars|star||night_with_stars
🏙️|cityscape|city||cityscape
🌄|sunrise over mountains|morning sun||sunrise_over_mountains
🌅|sunrise|morning nature sun||sunrise
🌆|cityscape at dusk|building city evening landscape sun sunset||city_sunset
🌇|sunset|building dusk sun||city_sunrise
🌉|bridge at night|||bridge_at_night
♨️|hot springs|hotsprings steaming||hotsprings
🎠|carousel horse|entertainment||carousel_horse
🛝|playground slide|amusement park play playing sliding theme||playground_slide
🎡|ferris wheel|amusement park theme||ferris_wheel
🎢|roller coaster|amusement park theme||roller_coaster
💈|barber pole|cut fresh haircut shave||barber
🎪|circus tent|||circus_tent
🚂|locomotive|caboose engine railway steam train trains travel||steam_locomotive
🚃|railway car|electric train tram travel trolleybus||railway_car
🚄|high-speed train|high-speed railway shinkansen||bullettrain_side
🚅|bullet train|high-speed nose railway shinkansen speed travel||bullettrain_front
🚆|train|arrived choo railway||train2
🚇|metro|subway travel||metro
🚈|light rail|arrived monorail railway||light_rail
🚉|station|railway train||station
🚊|tram|trolleybus||tram
🚝|monorail|vehicle||monorail
🚞|mountain railway|car trip||mountain_railway
🚋|tram car|bus trolley trolleybus||train
🚌|bus|school vehicle||bus
🚍|oncoming bus|cars||oncoming_bus
🚎|trolleybus|bus tram trolley||trolleybus
🚐|minibus|bus drive van vehicle||minibus
🚑|ambulance|emergency vehicle||ambulance
🚒|fire engine|truck||fire_engine
🚓|police car|5–0 cops patrol||police_car
🚔|oncoming police car|||oncoming_police_car
🚕|taxi|cab cabbie car drive vehicle yellow||taxi
🚖|oncoming taxi|cab cabbie cars drove hail yellow||oncoming_taxi
🚗|automobile|car driving vehicle||car red_car
🚘|oncoming automobile|car cars drove vehicle||oncoming_automobile
🚙|sport utility vehicle|car drive recreational sportutility||blue_car
🛻|pickup truck|automobile car flatbed pick-up transportation||pickup_truck
🚚|delivery truck|car drive vehicle||truck
🚛|articulated lorry|car drive move semi truck vehicle||articulated_lorry
🚜|tractor|vehicle||tractor
🏎️|racing car|zoom||racing_car
🏍️|motorcycle|racing||racing_motorcycle motorcycle
🛵|motor scooter|||motor_scooter
🦽|manual wheelchair|accessibility||manual_wheelchair
🦼|motorized wheelchair|accessibility||motorized_wheelchair
🛺|auto rickshaw|tuk||auto_rickshaw
🚲|bicycle|bike class cycle cycling cyclist gang ride spin spinning||bike
🛴|kick scooter|||scooter kick_scooter
🛹|skateboard|board skate skater wheels||skateboard
🛼|roller skate|blades skates sport||roller_skate
🚏|bus stop|busstop||busstop
🛣️|motorway|highway road||motorway
🛤️|railway track|train||railway_track
🛢️|oil drum|||oil_drum
⛽|fuel pump|diesel fuelpump gas gasoline station||fuelpump
🛞|wheel|car circle tire turn vehicle||wheel
🚨|police car light|alarm alert beacon emergency revolving siren||rotating_light
🚥|horizontal traffic light|intersection signal stop stoplight||traffic_light
🚦|vertical traffic light|drove intersection signal stop stoplight||vertical_traffic_light
🛑|stop sign|octagonal||octagonal_sign stop_sign
🚧|construction|barrier||construction
🛙|lighthouse|beacon enlightenment guidance hope light maritime navigation sea signal||
⚓|anchor|ship tool||anchor
🛟|ring buoy|float life lifesaver preserver rescue safety save saver swim||ring_buoy
⛵|sailboat|boat resort sailing sea yacht||boat sailboat
🛶|canoe|boat||canoe
🚤|speedboat|billionaire boat lake luxury millionaire summer travel||speedboat
🛳️|passenger ship|||passenger_ship
⛴️|ferry|boat passenger||ferry
🛥️|motor boat|motorboat||motor_boat
🚢|ship|boat passenger travel||ship
✈️|airplane|aeroplane fly flying jet plane travel||airplane
🛩️|small airplane|aeroplane plane||small_airplane
🛫|airplane departure|aeroplane check-in departures plane||airplane_departure flight_departure
🛬|airplane arrival|aeroplane arrivals arriving landing plane||airplane_arriving flight_arrival
🪂|parachute|hang-glide parasail skydive||parachute
💺|seat|chair||seat
🚁|helicopter|copter roflcopter travel vehicle||helicopter
🚟|suspension railway|||suspension_railway
🚠|mountain cableway|cable gondola lift ski||mountain_cableway
🚡|aerial tramway|cable car gondola ropeway||aerial_tramway
🛰️|satellite|space||satellite artificial_satellite
🚀|rocket|launch rockets space travel||rocket
🛸|flying saucer|ufo aliens extra terrestrial||flying_saucer
🛎️|bellhop bell|hotel||bellhop_bell
🧳|luggage|bag packing roller suitcase travel||luggage
⌛|hourglass done|sand time timer||hourglass
⏳|hourglass not done|flowing hours sand timer waiting yolo||hourglass_flowing_sand
⌚|watch|clock time||watch
⏰|alarm clock|hours hrs late time waiting||alarm_clock
⏱️|stopwatch|clock time||stopwatch
⏲️|timer clock|||timer_clock
🕰️|mantelpiece clock|time||mantelpiece_clock
🕛|twelve o’clock|12 12:00 clock time||clock12
🕧|twelve-thirty|12 12:30 30 clock time||clock1230
🕐|one o’clock|1 1:00 clock time||clock1
🕜|one-thirty|1 1:30 30 clock time||clock130
🕑|two o’clock|2 2:00 clock time||clock2
🕝|two-thirty|2 2:30 30 clock time||clock230
🕒|three o’clock|3 3:00 clock time||clock3
🕞|three-thirty|3 30 3:30 clock time||clock330
🕓|four o’clock|4 4:00 clock time||clock4
🕟|four-thirty|30 4 4:30 clock time||clock430
🕔|five o’clock|5 5:00 clock time||clock5
🕠|five-thirty|30 5 5:30 clock time||clock530
🕕|six o’clock|6 6:00 clock time||clock6
🕡|six-thirty|30 6 6:30 clock||clock630
🕖|seven o’clock|0 7 7:00 clock||clock7
🕢|seven-thirty|30 7 7:30 clock||clock730
🕗|eight o’clock|8 8:00 clock time||clock8
🕣|eight-thirty|30 8 8:30 clock time||clock830
🕘|nine o’clock|9 9:00 clock time||clock9
🕤|nine-thirty|30 9 9:30 clock time||clock930
🕙|ten o’clock|0 10 10:00 clock||clock10
🕥|ten-thirty|10 10:30 30 clock time||clock1030
🕚|eleven o’clock|11 11:00 clock time||clock11
🕦|eleven-thirty|11 11:30 30 clock time||clock1130
🌑|new moon|dark space||new_moon
🌒|waxing crescent moon|dreams space||waxing_crescent_moon
🌓|first quarter moon|space||first_quarter_moon
🌔|waxing gibbous moon|space||moon waxing_gibbous_moon
🌕|full moon|space||full_moon
🌖|waning gibbous moon|space||waning_gibbous_moon
🌗|last quarter moon|space||last_quarter_moon
🌘|waning crescent moon|space||waning_crescent_moon
🌙|crescent moon|ramadan space||crescent_moon
🌚|new moon face|space||new_moon_with_face
🌛|first quarter moon face|space||first_quarter_moon_with_face
🌜|last quarter moon face|dreams||last_quarter_moon_with_face
🌡️|thermometer|weather||thermometer
☀️|sun|bright rays space sunny weather||sunny
🌝|full moon face|bright||full_moon_with_face
🌞|sun with face|beach bright day heat shine sunny sunshine weather||sun_with_face
🪐|ringed planet|saturn saturnine||ringed_planet
⭐|star|astronomy medium stars white||star
🌟|glowing star|glittery glow night shining sparkle win||star2
🌠|shooting star|falling night space||stars
🌌|milky way|space||milky_way
☁️|cloud|weather||cloud
⛅|sun behind cloud|cloudy weather||partly_sunny
⛈️|cloud with lightning and rain|thunder thunderstorm||thunder_cloud_and_rain cloud_with_lightning_and_rain
🌤️|sun behind small cloud|weather||mostly_sunny sun_small_cloud sun_behind_small_cloud
🌥️|sun behind large cloud|weather||barely_sunny sun_behind_cloud sun_behind_large_cloud
🌦️|sun behind rain cloud|weather||partly_sunny_rain sun_behind_rain_cloud
🌧️|cloud with rain|weather||rain_cloud cloud_with_rain
🌨️|cloud with snow|cold weather||snow_cloud cloud_with_snow
🌩️|cloud with lightning|weather||lightning lightning_cloud cloud_with_lightning
🌪️|tornado|cloud weather whirlwind||tornado tornado_cloud
🌫️|fog|cloud weather||fog
🌬️|wind face|blow cloud||wind_blowing_face wind_face
🌀|cyclone|dizzy hurricane twister typhoon weather||cyclone
🌈|rainbow|gay genderqueer glbt glbtq lesbian lgbt lgbtq lgbtqia nature pride queer rain trans transgender weather||rainbow
🌂|closed umbrella|clothing rain||closed_umbrella
☂️|umbrella|clothing rain||umbrella open_umbrella
☔|umbrella with rain drops|clothing drop weather||umbrella_with_rain_drops umbrella
⛱️|umbrella on ground|rain sun||umbrella_on_ground parasol_on_ground
⚡|high voltage|danger electric electricity lightning nature thunder thunderbolt zap||zap
❄️|snowflake|cold snow weather||snowflake
☃️|snowman|cold man snow||snowman snowman_with_snow
⛄|snowman without snow|cold man||snowman_without_snow snowman
☄️|comet|space||comet
🪋|meteor|apocalypse falling fireball gravity rock space star||
🔥|fire|af burn flame hot lit litaf tool||fire
💧|droplet|cold comic drop nature sad sweat tear water weather||droplet
🌊|water wave|nature ocean surf surfer surfing||ocean

🎃|jack-o-lantern|celebration halloween pumpkin||jack_o_lantern
🎄|Christmas tree|celebration||christmas_tree
🎆|fireworks|boom celebration entertainment yolo||fireworks
🎇|sparkler|boom celebration fireworks sparkle||sparkler
🧨|firecracker|dynamite explosive fire fireworks light pop popping spark||firecracker
✨|sparkles|* magic sparkle star||sparkles
🎈|balloon|birthday celebrate celebration||balloon
🎉|party popper|awesome birthday celebrate celebration excited hooray tada woohoo||tada
🎊|confetti ball|celebrate celebration party woohoo||confetti_ball
🎋|tanabata tree|japanese banner celebration||tanabata_tree
🎍|pine decoration|japanese bamboo celebration plant||bamboo
🎎|Japanese dolls|celebration doll festival||dolls
🎏|carp streamer|celebration||flags
🎐|wind chime|bell celebration||wind_chime
🎑|moon viewing ceremony|celebration||rice_scene
🧧|red envelope|gift good hóngbāo lai luck money see||red_envelope
🎀|ribbon|celebration||ribbon
🎁|wrapped gift|birthday bow box celebration christmas present surprise||gift
🎗️|reminder ribbon|celebration||reminder_ribbon
🎟️|admission tickets|ticket||admission_tickets tickets
🎫|ticket|admission stub||ticket
🎖️|military medal|award celebration||medal medal_military
🏆|trophy|champion champs prize slay sport victory win winning||trophy
🏅|sports medal|award gold winner||sports_medal medal_sports
🥇|1st place medal|first gold||first_place_medal 1st_place_medal
🥈|2nd place medal|second silver||second_place_medal 2nd_place_medal
🥉|3rd place medal|bronze third||third_place_medal 3rd_place_medal
⚽|soccer ball|football futbol sport||soccer
⚾|baseball|ball sport||baseball
🥎|softball|ball glove sports underarm||softball
🏀|basketball|ball hoop sport||basketball
🏐|volleyball|ball game||volleyball
🏈|american football|ball bowl sport super||football
🏉|rugby football|ball sport||rugby_football
🎾|tennis|ball racquet sport||tennis
🥏|flying disc|ultimate||flying_disc
🎳|bowling|ball game sport strike||bowling
🏏|cricket game|ball bat||cricket_bat_and_ball cricket_game
🏑|field hockey|ball game stick||field_hockey_stick_and_ball field_hockey
🏒|ice hockey|game puck stick||ice_hockey_stick_and_puck ice_hockey
🥍|lacrosse|ball goal sports stick||lacrosse
🏓|ping pong|ball bat game paddle pingpong table tennis||table_tennis_paddle_and_ball ping_pong
🏸|badminton|birdie game racquet shuttlecock||badminton_racquet_and_shuttlecock badminton
🥊|boxing glove|||boxing_glove
🥋|martial arts uniform|judo karate taekwondo||martial_arts_uniform
🥅|goal net|||goal_net
⛳|flag in hole|golf sport||golf
⛸️|ice skate|skating||ice_skate
🎣|fishing pole|entertainment fish sport||fishing_pole_and_fish
🤿|diving mask|scuba snorkeling||diving_mask
🎽|running shirt|athletics sash||running_shirt_with_sash
🎿|skis|ski snow sport||ski
🛷|sled|luge sledge sleigh snow toboggan||sled
🥌|curling stone|game rock||curling_stone
🎯|bullseye|bull dart direct entertainment game hit target||dart
🪀|yo-yo|fluctuate toy||yo-yo yo_yo
🪁|kite|fly soar||kite
🔫|water pistol|gun handgun revolver tool weapon||gun
🎱|pool 8 ball|8ball billiard eight game||8ball
🔮|crystal ball|fairy fairytale fantasy fortune future magic tale tool||crystal_ball
🪄|magic wand|magician witch wizard||magic_wand
🎮|video game|controller entertainment||video_game
🕹️|joystick|game video videogame||joystick
🎰|slot machine|casino gamble gambling game slots||slot_machine
🎲|game die|dice entertainment||game_die
🧩|puzzle piece|clue interlocking jigsaw||jigsaw
🧸|teddy bear|plaything plush stuffed toy||teddy_bear
🪅|piñata|candy celebrate celebration cinco de festive mayo party pinada pinata||pinata
🪩|mirror ball|dance disco glitter party||mirror_ball
🪆|nesting dolls|babooshka baboushka babushka doll matryoshka russia||nesting_dolls
♠️|spade suit|card game||spades
♥️|heart suit|card emotion game hearts||hearts
♦️|diamond suit|card game||diamonds
♣️|club suit|card clubs game||clubs
♟️|chess pawn|dupe expendable||chess_pawn
🃏|joker|card game wildcard||black_joker
🀄|mahjong red dragon|game||mahjong
🎴|flower playing cards|japanese card game||flower_playing_cards
🎭|performing arts|actor actress art entertainment mask theater theatre thespian||performing_arts
🖼️|framed picture|art frame museum painting||frame_with_picture framed_picture
🎨|artist palette|art artsy arty colorful creative entertainment museum painter painting||art
🧵|thread|needle sewing spool string||thread
🪡|sewing needle|embroidery sew stitches sutures tailoring thread||sewing_needle
🧶|yarn|ball crochet knit||yarn
🪢|knot|cord rope tangled tie twine twist||knot

👓|glasses|clothing eye eyeglasses eyewear||eyeglasses
🕶️|sunglasses|dark eye eyewear glasses||dark_sunglasses
🥽|goggles|dive eye protection scuba swimming welding||goggles
🥼|lab coat|clothes doctor dr experiment jacket scientist white||lab_coat
🦺|safety vest|emergency||safety_vest
👔|necktie|clothing employed serious shirt tie||necktie
👕|t-shirt|blue casual clothes clothing collar dressed shopping tshirt weekend||shirt tshirt
👖|jeans|blue casual clothes clothing denim dressed pants shopping trousers weekend||jeans
🧣|scarf|bundle cold neck up||scarf
🧤|gloves|hand||gloves
🧥|coat|brr bundle cold jacket up||coat
🧦|socks|stocking||socks
👗|dress|clothes clothing dressed fancy shopping||dress
👘|kimono|clothing comfortable||kimono
🥻|sari|clothing dress||sari
🩱|one-piece swimsuit|bathing one-piece suit||one-piece_swimsuit one_piece_swimsuit
🩲|briefs|bathing one-piece suit swimsuit underwear||briefs swim_brief
🩳|shorts|bathing pants suit swimsuit underwear||shorts
👙|bikini|bathing beach clothing pool suit swim||bikini
👚|woman’s clothes|blouse clothing collar dress dressed lady shirt shopping woman||womans_clothes
🪭|folding hand fan|clack clap cool cooling dance flirt flutter hot shy||folding_hand_fan
👛|purse|clothes clothing coin dress fancy handbag shopping||purse
👜|handbag|bag clothes clothing dress lady purse shopping||handbag
👝|clutch bag|clothes clothing dress handbag pouch purse||pouch
🛍️|shopping bags|bag hotel||shopping_bags shopping
🎒|backpack|backpacking bag bookbag education rucksack satchel school||school_satchel
🩴|thong sandal|beach flip flop sandals shoe thongs zōri||thong_sandal
👞|man’s shoe|brown clothes clothing feet foot kick man shoes shopping||mans_shoe shoe
👟|running shoe|athletic clothes clothing fast kick shoes shopping sneaker tennis||athletic_shoe
🥾|hiking boot|backpacking brown camping outdoors shoe||hiking_boot
🥿|flat shoe|ballet comfy flats slip-on slipper||womans_flat_shoe flat_shoe
👠|high-heeled shoe|clothes clothing dress fashion heel heels high-heeled shoes shopping stiletto woman||high_heel
👡|woman’s sandal|clothing shoe woman||sandal
🩰|ballet shoes|dance||ballet_shoes
👢|woman’s boot|clothes clothing dress shoe shoes shopping woman||boot
🪮|hair pick|afro comb groom||hair_pick
👑|crown|clothing family king medieval queen royal royalty win||crown
👒|woman’s hat|clothes clothing garden hats party woman||womans_hat
🎩|top hat|clothes clothing fancy formal magic tophat||tophat
🎓|graduation cap|celebration clothing education hat scholar||mortar_board
🧢|billed cap|baseball bent dad hat||billed_cap
🪖|military helmet|army soldier war warrior||military_helmet
⛑️|rescue worker’s helmet|aid cross face hat||helmet_with_white_cross rescue_worker_helmet
📿|prayer beads|clothing necklace religion||prayer_beads
💄|lipstick|cosmetics date makeup||lipstick
💍|ring|diamond engaged engagement married romance shiny sparkling wedding||ring
💎|gem stone|diamond engagement jewel money romance wedding||gem
🔇|muted speaker|mute quiet silent sound||mute
🔈|speaker low volume|soft sound||speaker
🔉|speaker medium volume|sound||sound
🔊|speaker high volume|loud music sound||loud_sound
📢|loudspeaker|address communication loud public sound||loudspeaker
📣|megaphone|cheering sound||mega
📯|postal horn|post||postal_horn
🔔|bell|break church sound||bell
🔕|bell with slash|forbidden mute no not prohibited quiet silent sound||no_bell
🎼|musical score|music note||musical_score
🎵|musical note|music sound||musical_note
🎶|musical notes|music note sound||notes
🎙️|studio microphone|mic music||studio_microphone
🎚️|level slider|music||level_slider
🎛️|control knobs|music||control_knobs
🎤|microphone|karaoke mic music sing sound||microphone
🎧|headphone|earbud sound||headphones
📻|radio|entertainment tbt video||radio
🎷|saxophone|instrument music sax||saxophone
🎺|trumpet|instrument music||trumpet
🪊|trombone|brass instrument jazz music sad slide||trombone
🪗|accordion|box concertina instrument music squeeze squeezebox||accordion
🎸|guitar|instrument music strat||guitar
🎹|musical keyboard|instrument music piano||musical_keyboard
🎻|violin|instrument music||violin
🪕|banjo|music stringed||banjo
🥁|drum|drumsticks music||drum_with_drumsticks drum
🪘|long drum|beat conga instrument rhythm||long_drum
🪇|maracas|cha dance instrument music party percussion rattle shake shaker||maracas
🪈|flute|band fife flautist instrument marching music orchestra piccolo pipe recorder woodwind||flute
🪉|harp|cupid instrument love music orchestra||harp
📱|mobile phone|cell communication telephone||iphone
📲|mobile phone with arrow|build call cell communication receive telephone||calling
☎️|telephone|phone||phone telephone
📞|telephone receiver|communication phone voip||telephone_receiver
📟|pager|communication||pager
📠|fax machine|communication||fax
🔋|battery|||battery
🪫|low battery|drained electronic energy power||low_battery
🔌|electric plug|electricity||electric_plug
💻|laptop|computer office pc personal||computer
🖥️|desktop computer|monitor||desktop_computer
🖨️|printer|computer||printer
⌨️|keyboard|computer||keyboard
🖱️|computer mouse|||three_button_mouse computer_mouse
🖲️|trackball|computer||trackball
💽|computer disk|minidisk optical||minidisc
💾|floppy disk|computer||floppy_disk
💿|optical disk|cd blu-ray computer dvd||cd
📀|dvd|blu-ray cd computer disk optical||dvd
🧮|abacus|calculation calculator||abacus
🎥|movie camera|bollywood cinema film hollywood record||movie_camera
🎞️|film frames|cinema movie||film_frames film_strip
📽️|film projector|cinema movie video||film_projector
🎬|clapper board|action movie||clapper
📺|television|tv video||tv
📷|camera|photo selfie snap tbt trip video||camera
📸|camera with flash|video||camera_with_flash camera_flash
📹|video camera|camcorder tbt||video_camera
📼|videocassette|old school tape vcr vhs video||vhs
🔍|magnifying glass tilted left|lab left-pointing science search tool||mag
🔎|magnifying glass tilted right|contact lab right-pointing science search tool||mag_right
🕯️|candle|light||candle
💡|light bulb|comic electric idea||bulb
🔦|flashlight|electric light tool torch||flashlight
🏮|red paper lantern|bar light restaurant||izakaya_lantern lantern
🪔|diya lamp|light oil||diya_lamp
📔|notebook with decorative cover|book decorated education school writing||notebook_with_decorative_cover
📕|closed book|education||closed_book
📖|open book|education fantasy knowledge library novels reading||book open_book
📗|green book|education fantasy library reading||green_book
📘|blue book|education fantasy library reading||blue_book
📙|orange book|education fantasy library reading||orange_book
📚|books|book education fantasy knowledge library novels reading school study||books
📓|notebook|||notebook
📒|ledger|notebook||ledger
📃|page with curl|document paper||page_with_curl
📜|scroll|paper||scroll
📄|page facing up|document paper||page_facing_up
📰|newspaper|communication news paper||newspaper
🗞️|rolled-up newspaper|news paper rolled-up||rolled_up_newspaper newspaper_roll
📑|bookmark tabs|mark marker||bookmark_tabs
🔖|bookmark|mark||bookmark
🏷️|label|tag||label
🪙|coin|dollar euro gold metal money rich silver treasure||coin
💰|money bag|bank bet billion cash cost dollar gold million moneybag paid paying pot rich win||moneybag
🪎|treasure chest|gem gold jewels loot money prize silver valuables wealth||treasure_chest
💴|yen banknote|bank bill currency money note||yen
💵|dollar banknote|bank bill currency money note||dollar
💶|euro banknote|100 bank bill currency money note rich||euro
💷|pound banknote|bank bill billion cash currency money note pounds||pound
💸|money with wings|bank banknote bill billion cash dollar fly million note pay||money_with_wings
💳|credit card|bank cash charge money pay||credit_card
🧾|receipt|accounting bookkeeping evidence invoice proof||receipt
💹|chart increasing with yen|bank currency graph growth market money rise trend upward||chart
✉️|envelope|e-mail email letter||email envelope
📧|e-mail|email letter||e-mail email
📨|incoming envelope|delivering e-mail email letter mail receive sent||incoming_envelope
📩|envelope with arrow|communication down e-mail email letter mail outgoing send sent||envelope_with_arrow
📤|outbox tray|box email letter mail sent||outbox_tray
📥|inbox tray|box email letter mail receive zero||inbox_tray
📦|package|box communication delivery parcel shipping||package
📫|closed mailbox with raised flag|communication mail postbox||mailbox
📪|closed mailbox with lowered flag|mail postbox||mailbox_closed
📬|open mailbox with raised flag|mail postbox||mailbox_with_mail
📭|open mailbox with lowered flag|mail postbox||mailbox_with_no_mail
📮|postbox|mail mailbox||postbox
🗳️|ballot box with ballot|||ballot_box_with_ballot ballot_box
✏️|pencil|||pencil2
✒️|black nib|pen||black_nib
🖋️|fountain pen|||lower_left_fountain_pen fountain_pen
🖊️|pen|ballpoint||lower_left_ballpoint_pen pen
🖌️|paintbrush|painting||lower_left_paintbrush paintbrush
🖍️|crayon|||lower_left_crayon crayon
📝|memo|communication media notes pencil||memo pencil
🪌|eraser|correction delete drawing erase error mistake remove rub undo writing||
💼|briefcase|office||briefcase
📁|file folder|||file_folder
📂|open file folder|||open_file_folder
🗂️|card index dividers|||card_index_dividers
📅|calendar|date||date
📆|tear-off calendar|tear-off||calendar
🗒️|spiral notepad|note pad||spiral_note_pad spiral_notepad
🗓️|spiral calendar|pad||spiral_calendar_pad spiral_calendar
📇|card index|old rolodex school||card_index
📈|chart increasing|data graph growth right trend up upward||chart_with_upwards_trend
📉|chart decreasing|data down downward graph negative trend||chart_with_downwards_trend
📊|bar chart|data graph||bar_chart
📋|clipboard|do list notes||clipboard
📌|pushpin|collage pin||pushpin
📍|round pushpin|location map pin||round_pushpin
📎|paperclip|||paperclip
🖇️|linked paperclips|link paperclip||linked_paperclips paperclips
📏|straight ruler|angle edge math straightedge||straight_ruler
📐|triangular ruler|angle math rule set slide triangle||triangular_ruler
✂️|scissors|cut cutting paper tool||scissors
🗃️|card file box|||card_file_box
🗄️|file cabinet|filing paper||file_cabinet
🗑️|wastebasket|can garbage trash waste||wastebasket
🔒|locked|closed lock private||lock
🔓|unlocked|cracked lock open unlock||unlock
🔏|locked with pen|ink lock nib privacy||lock_with_ink_pen
🔐|locked with key|bike closed lock secure||closed_lock_with_key
🔑|key|keys lock major password unlock||key
🗝️|old key|clue lock||old_key
🪍|net with handle|catch collect mesh trap||
🔨|hammer|home improvement repairs tool||hammer
🪓|axe|ax chop hatchet split wood||axe
⛏️|pick|hammer mining tool||pick
⚒️|hammer and pick|tool||hammer_and_pick
🛠️|hammer and wrench|spanner tool||hammer_and_wrench
🗡️|dagger|knife weapon||dagger_knife dagger
⚔️|crossed swords|weapon||crossed_swords
💣|bomb|boom comic dangerous explosion hot||bomb
🪃|boomerang|rebound repercussion weapon||boomerang
🏹|bow and arrow|sagittarius archer archery tool weapon zodiac||bow_and_arrow
🛡️|shield|weapon||shield
🪚|carpentry saw|carpenter cut lumber tool trim||carpentry_saw
🔧|wrench|home improvement spanner tool||wrench
🪛|screwdriver|flathead handy screw tool||screwdriver
🔩|nut and bolt|home improvement tool||nut_and_bolt
⚙️|gear|cog cogwheel tool||gear
🗜️|clamp|compress tool vice||compression clamp
⚖️|balance scale|libra justice scales tool weight zodiac||scales balance_scale
🦯|white cane|accessibility blind probing||probing_cane
🔗|link|links||link
⛓️‍💥|broken chain|break breaking cuffs freedom||broken_chain
⛓️|chains|chain||chains
🪝|hook|catch crook curve ensnare point selling||hook
🧰|toolbox|box chest mechanic red tool||toolbox
🧲|magnet|attraction horseshoe magnetic negative positive shape u||magnet
🪜|ladder|climb rung step||ladder
🪏|shovel|bury dig garden hole plant scoop snow spade||shovel
⚗️|alembic|chemistry tool||alembic
🧪|test tube|chemist chemistry experiment lab science||test_tube
🧫|petri dish|bacteria biologist biology culture lab||petri_dish
🧬|dna|biologist evolution gene genetics life||dna
🔬|microscope|experiment lab science tool||microscope
🔭|telescope|contact extraterrestrial science tool||telescope
📡|satellite antenna|aliens contact dish science||satellite_antenna satellite
💉|syringe|doctor flu medicine needle shot sick tool vaccination||syringe
🩸|drop of blood|bleed donation injury medicine menstruation||drop_of_blood
💊|pill|doctor drugs medicated medicine pills sick vitamin||pill
🩹|adhesive bandage|||adhesive_bandage
🩼|crutch|aid cane disability help hurt injured mobility stick||crutch
🩺|stethoscope|doctor heart medicine||stethoscope
🩻|x-ray|bones doctor medical skeleton skull xray||x-ray x_ray
🚪|door|back closet front||door
🛗|elevator|accessibility hoist lift||elevator
🪞|mirror|makeup reflection reflector speculum||mirror
🪟|window|air frame fresh opening transparent view||window
🛏️|bed|hotel sleep||bed
🛋️|couch and lamp|hotel||couch_and_lamp
🪑|chair|seat sit||chair
🚽|toilet|bathroom||toilet
🪠|plunger|cup force plumber poop suction toilet||plunger
🚿|shower|water||shower
🛁|bathtub|bath||bathtub
🪤|mouse trap|bait cheese lure mousetrap snare||mouse_trap
🪒|razor|sharp shave||razor
🧴|lotion bottle|moisturizer shampoo sunscreen||lotion_bottle
🧷|safety pin|diaper punk rock||safety_pin
🧹|broom|cleaning sweeping witch||broom
🧺|basket|farming laundry picnic||basket
🧻|roll of paper|toilet towels||roll_of_paper
🪣|bucket|cask pail vat||bucket
🧼|soap|bar bathing clean cleaning lather soapdish||soap
🫧|bubbles|bubble burp clean floating pearl soap underwater||bubbles
🪥|toothbrush|bathroom brush clean dental hygiene teeth toiletry||toothbrush
🧽|sponge|absorbing cleaning porous soak||sponge
🧯|fire extinguisher|extinguish quench||fire_extinguisher
🛒|shopping cart|trolley||shopping_trolley shopping_cart
🚬|cigarette|smoking||smoking
⚰️|coffin|dead death vampire||coffin
🪦|headstone|cemetery dead grave graveyard memorial rip tomb tombstone||headstone
⚱️|funeral urn|ashes death||funeral_urn
🧿|nazar amulet|bead blue charm evil-eye talisman||nazar_amulet
🪬|hamsa|fatima mary miriam amulet fortune guide hand palm protect protection||hamsa
🗿|moai|face moyai statue stoneface travel||moyai
🪧|placard|card demonstration notice picket plaque protest sign||placard
🪪|identification card|id credentials document license security||identification_card

🏧|ATM sign|automated bank cash money teller||atm
🚮|litter in bin sign|litterbin||put_litter_in_its_place
🚰|potable water|drinking||potable_water
♿|wheelchair symbol|access handicap||wheelchair
🚹|men’s room|wc bathroom lavatory man restroom toilet||mens
🚺|women’s room|wc bathroom lavatory restroom toilet woman||womens
🚻|restroom|wc bathroom lavatory toilet||restroom
🚼|baby symbol|changing||baby_symbol
🚾|water closet|wc bathroom lavatory restroom toilet||wc
🛂|passport control|||passport_control
🛃|customs|packing||customs
🛄|baggage claim|arrived bags case checked journey packing plane ready travel trip||baggage_claim
🛅|left luggage|baggage case locker||left_luggage
⚠️|warning|caution||warning
🚸|children crossing|child pedestrian traffic||children_crossing
⛔|no entry|do fail forbidden not pass prohibited traffic||no_entry
🚫|prohibited|entry forbidden no not smoke||no_entry_sign
🚳|no bicycles|bicycle bike forbidden not prohibited||no_bicycles
🚭|no smoking|forbidden not prohibited smoke||no_smoking
🚯|no littering|forbidden litter not prohibited||do_not_litter
🚱|non-potable water|dry non-drinking non-potable prohibited||non-potable_water
🚷|no pedestrians|forbidden not pedestrian prohibited||no_pedestrians
📵|no mobile phones|cell forbidden not phone prohibited telephone||no_mobile_phones
🔞|no one under eighteen|18 age forbidden not prohibited restriction underage||underage
☢️|radioactive|sign||radioactive_sign radioactive
☣️|biohazard|sign||biohazard_sign biohazard
⬆️|up arrow|cardinal direction north||arrow_up
↗️|up-right arrow|direction intercardinal northeast up-right||arrow_upper_right
➡️|right arrow|cardinal direction east||arrow_right
↘️|down-right arrow|direction down-right intercardinal southeast||arrow_lower_right
⬇️|down arrow|cardinal direction south||arrow_down
↙️|down-left arrow|direction down-left intercardinal southwest||arrow_lower_left
⬅️|left arrow|cardinal direction west||arrow_left
↖️|up-left arrow|direction intercardinal northwest up-left||arrow_upper_left
↕️|up-down arrow|up-down||arrow_up_down
↔️|left-right arrow|left-right||left_right_arrow
↩️|right arrow curving left|||leftwards_arrow_with_hook
↪️|left arrow curving right|||arrow_right_hook
⤴️|right arrow curving up|||arrow_heading_up
⤵️|right arrow curving down|||arrow_heading_down
🔃|clockwise vertical arrows|arrow refresh reload||arrows_clockwise
🔄|counterclockwise arrows button|again anticlockwise arrow deja refresh rewindershins vu||arrows_counterclockwise
🔙|BACK arrow|||back
🔚|END arrow|||end
🔛|ON! arrow|mark||on
🔜|SOON arrow|brb omw||soon
🔝|TOP arrow|homie up||top
🛐|place of worship|pray religion||place_of_worship
⚛️|atom symbol|atheist||atom_symbol
🕉️|om|hindu religion||om_symbol om
✡️|star of David|jew jewish judaism religion||star_of_david
☸️|wheel of dharma|buddhist religion||wheel_of_dharma
☯️|yin yang|difficult lives religion tao taoist total yinyang||yin_yang
✝️|latin cross|christian christ religion||latin_cross
☦️|orthodox cross|christian religion||orthodox_cross
☪️|star and crescent|muslim islam ramadan religion||star_and_crescent
☮️|peace symbol|healing peaceful||peace_symbol
🕎|menorah|candelabrum candlestick hanukkah jewish judaism religion||menorah_with_nine_branches menorah
🔯|dotted six-pointed star|fortune jewish judaism six-pointed||six_pointed_star
🪯|khanda|deg fateh khalsa sikh sikhism tegh religion||khanda
♈|Aries|horoscope ram zodiac||aries
♉|Taurus|bull horoscope ox zodiac||taurus
♊|Gemini|horoscope twins zodiac||gemini
♋|Cancer|crab horoscope zodiac||cancer
♌|Leo|horoscope lion zodiac||leo
♍|Virgo|horoscope zodiac||virgo
♎|Libra|balance horoscope justice scales zodiac||libra
♏|Scorpio|scorpius horoscope scorpion zodiac||scorpius
♐|Sagittarius|archer horoscope zodiac||sagittarius
♑|Capricorn|goat horoscope zodiac||capricorn
♒|Aquarius|bearer horoscope water zodiac||aquarius
♓|Pisces|fish horoscope zodiac||pisces
⛎|Ophiuchus|bearer serpent snake zodiac||ophiuchus
🔀|shuffle tracks button|arrow crossed||twisted_rightwards_arrows
🔁|repeat button|arrow clockwise||repeat
🔂|repeat single button|arrow clockwise once||repeat_one
▶️|play button|arrow right triangle||arrow_forward
⏩|fast-forward button|arrow double fast-forward||fast_forward
⏭️|next track button|arrow scene triangle||black_right_pointing_double_triangle_with_vertical_bar next_track_button
⏯️|play or pause button|arrow right triangle||black_right_pointing_triangle_with_double_vertical_bar play_or_pause_button
◀️|reverse button|arrow left triangle||arrow_backward
⏪|fast reverse button|arrow double rewind||rewind
⏮️|last track button|arrow previous scene triangle||black_left_pointing_double_triangle_with_vertical_bar previous_track_button
🔼|upwards button|arrow red up||arrow_up_small
⏫|fast up button|arrow double||arrow_double_up
🔽|downwards button|arrow down red||arrow_down_small
⏬|fast down button|arrow double||arrow_double_down
⏸️|pause button|bar double vertical||double_vertical_bar pause_button
⏹️|stop button|square||black_square_for_stop stop_button
⏺️|record button|circle||black_circle_for_record record_button
⏏️|eject button|||eject eject_button
🎦|cinema|camera film movie||cinema
🔅|dim button|brightness low||low_brightness
🔆|bright button|brightness light||high_brightness
📶|antenna bars|bar cell communication mobile phone signal telephone||signal_strength
🛜|wireless|broadband computer connectivity hotspot internet network router smartphone wi-fi wifi wlan||wireless
📳|vibration mode|cell communication mobile phone telephone||vibration_mode
📴|mobile phone off|cell telephone||mobile_phone_off
♀️|female sign|woman||female_sign
♂️|male sign|man||male_sign
⚧️|transgender symbol|||transgender_symbol
✖️|multiply|cancel multiplication sign x ×||heavy_multiplication_x
➕|plus|+||heavy_plus_sign
➖|minus|- heavy math sign −||heavy_minus_sign
➗|divide|division heavy math sign ÷||heavy_division_sign
🟰|heavy equals sign|answer equal equality math||heavy_equals_sign
♾️|infinity|forever unbounded universal||infinity
‼️|double exclamation mark|! !! bangbang punctuation||bangbang
⁉️|exclamation question mark|! !? ? interrobang punctuation||interrobang
❓|red question mark|? punctuation||question
❔|white question mark|? outlined punctuation||grey_question
❕|white exclamation mark|! bang outlined punctuation||grey_exclamation
❗|red exclamation mark|! bang punctuation||exclamation heavy_exclamation_mark
〰️|wavy dash|punctuation||wavy_dash
💱|currency exchange|bank money||currency_exchange
💲|heavy dollar sign|billion cash charge currency million money pay||heavy_dollar_sign
⚕️|medical symbol|aesculapius medicine staff||medical_symbol staff_of_aesculapius
♻️|recycling symbol|recycle||recycle
⚜️|fleur-de-lis|knights||fleur_de_lis
🔱|trident emblem|anchor poseidon ship tool||trident
📛|name badge|||name_badge
🔰|Japanese symbol for beginner|chevron green leaf tool yellow||beginner
⭕|hollow red circle|heavy large o||o
✅|check mark button|checked checkmark complete completed done fixed tick ✓||white_check_mark
☑️|check box with check|ballot checked done off tick ✓||ballot_box_with_check
✔️|check mark|checked checkmark done heavy tick ✓||heavy_check_mark
❌|cross mark|cancel multiplication multiply x ×||x
❎|cross mark button|multiplication multiply square x ×||negative_squared_cross_mark
➰|curly loop|curl||curly_loop
➿|double curly loop|curl||loop
〽️|part alternation mark|||part_alternation_mark
✳️|eight-spoked asterisk|* eight-spoked||eight_spoked_asterisk
✴️|eight-pointed star|* eight-pointed||eight_pointed_black_star
❇️|sparkle|*||sparkle
©️|copyright|c||copyright
®️|registered|r||registered
™️|trade mark|tm trademark||tm
🫟|splatter|drip holi ink liquid mess paint spill stain||splatter
#️⃣|keycap: #|||hash
*️⃣|keycap: *|||keycap_star asterisk
0️⃣|keycap: 0|zero||zero
1️⃣|keycap: 1|one||one
2️⃣|keycap: 2|two||two
3️⃣|keycap: 3|three||three
4️⃣|keycap: 4|four||four
5️⃣|keycap: 5|five||five
6️⃣|keycap: 6|six||six
7️⃣|keycap: 7|seven||seven
8️⃣|keycap: 8|eight||eight
9️⃣|keycap: 9|nine||nine
🔟|keycap: 10|||keycap_ten
🔠|input latin uppercase|abcd letters||capital_abcd
🔡|input latin lowercase|abcd letters||abcd
🔢|input numbers|1234||1234
🔣|input symbols|% & ♪ 〒||symbols
🔤|input latin letters|abc alphabet||abc
🅰️|A button (blood type)|blood type||a
🆎|AB button (blood type)|blood type||ab
🅱️|B button (blood type)|blood type||b
🆑|CL button|||cl
🆒|COOL button|||cool
🆓|FREE button|||free
ℹ️|information|i||information_source
🆔|ID button|identity||id
Ⓜ️|circled M|circle||m
🆕|NEW button|||new
🆖|NG button|||ng
🅾️|O button (blood type)|blood type||o2
🆗|OK button|okay||ok
🅿️|P button|parking||parking
🆘|SOS button|help||sos
🆙|UP! button|up mark||up
🆚|VS button|versus||vs
🈁|Japanese “here” button|here katakana||koko
🈂️|Japanese “service charge” button|charge katakana service||sa
🈷️|Japanese “monthly amount” button|amount ideograph monthly||u6708
🈶|Japanese “not free of charge” button|charge ideograph not||u6709
🈯|Japanese “reserved” button|ideograph reserved||u6307
🉐|Japanese “bargain” button|bargain ideograph||ideograph_advantage
🈹|Japanese “discount” button|discount ideograph||u5272
🈚|Japanese “free of charge” button|charge free ideograph||u7121
🈲|Japanese “prohibited” button|ideograph prohibited||u7981
🉑|Japanese “acceptable” button|acceptable ideograph||accept
🈸|Japanese “application” button|application ideograph||u7533
🈴|Japanese “passing grade” button|grade ideograph passing||u5408
🈳|Japanese “vacancy” button|ideograph vacancy||u7a7a
㊗️|Japanese “congratulations” button|congratulations ideograph||congratulations
㊙️|Japanese “secret” button|ideograph secret||secret
🈺|Japanese “open for business” button|business ideograph open||u55b6
🈵|Japanese “no vacancy” button|ideograph no vacancy||u6e80
🔴|red circle|geometric||red_circle
🟠|orange circle|||large_orange_circle orange_circle
🟡|yellow circle|||large_yellow_circle yellow_circle
🟢|green circle|||large_green_circle green_circle
🔵|blue circle|geometric||large_blue_circle
🟣|purple circle|||large_purple_circle purple_circle
🟤|brown circle|||large_brown_circle brown_circle
⚫|black circle|geometric||black_circle
⚪|white circle|geometric||white_circle
🟥|red square|card penalty||large_red_square red_square
🟧|orange square|||large_orange_square orange_square
🟨|yellow square|card penalty||large_yellow_square yellow_square
🟩|green square|||large_green_square green_square
🟦|blue square|||large_blue_square blue_square
🟪|purple square|||large_purple_square purple_square
🟫|brown square|||large_brown_square brown_square
⬛|black large square|geometric||black_large_square
⬜|white large square|geometric||white_large_square
◼️|black medium square|geometric||black_medium_square
◻️|white medium square|geometric||white_medium_square
◾|black medium-small square|geometric medium-small||black_medium_small_square
◽|white medium-small square|geometric medium-small||white_medium_small_square
▪️|black small square|geometric||black_small_square
▫️|white small square|geometric||white_small_square
🔶|large orange diamond|geometric||large_orange_diamond
🔷|large blue diamond|geometric||large_blue_diamond
🔸|small orange diamond|geometric||small_orange_diamond
🔹|small blue diamond|geometric||small_blue_diamond
🔺|red triangle pointed up|geometric||small_red_triangle
🔻|red triangle pointed down|geometric||small_red_triangle_down
💠|diamond with a dot|comic geometric||diamond_shape_with_a_dot_inside
🔘|radio button|geometric||radio_button
🔳|white square button|geometric outlined||white_square_button
🔲|black square button|geometric||black_square_button

🏁|chequered flag|checkered finish flags game race racing sport win||checkered_flag
🚩|triangular flag|construction golf post||triangular_flag_on_post
🎌|crossed flags|japanese celebration cross||crossed_flags
🏴|black flag|waving||waving_black_flag black_flag
🏳️|white flag|waving||waving_white_flag white_flag
🏳️‍🌈|rainbow flag|bisexual gay genderqueer glbt glbtq lesbian lgbt lgbtq lgbtqia pride queer trans transgender||rainbow-flag rainbow_flag
🏳️‍⚧️|transgender flag|blue light pink white||transgender_flag
🏴‍☠️|pirate flag|jolly roger plunder treasure||pirate_flag
🇦🇨|flag: Ascension Island|ac||flag-ac ascension_island
🇦🇩|flag: Andorra|ad||flag-ad andorra
🇦🇪|flag: United Arab Emirates|ae||flag-ae united_arab_emirates
🇦🇫|flag: Afghanistan|af||flag-af afghanistan
🇦🇬|flag: Antigua & Barbuda|ag||flag-ag antigua_barbuda
🇦🇮|flag: Anguilla|ai||flag-ai anguilla
🇦🇱|flag: Albania|al||flag-al albania
🇦🇲|flag: Armenia|am||flag-am armenia
🇦🇴|flag: Angola|ao||flag-ao angola
🇦🇶|flag: Antarctica|aq||flag-aq antarctica
🇦🇷|flag: Argentina|ar||flag-ar argentina
🇦🇸|flag: American Samoa|as||flag-as american_samoa
🇦🇹|flag: Austria|at||flag-at austria
🇦🇺|flag: Australia|au||flag-au australia
🇦🇼|flag: Aruba|aw||flag-aw aruba
🇦🇽|flag: Åland Islands|ax||flag-ax aland_islands
🇦🇿|flag: Azerbaijan|az||flag-az azerbaijan
🇧🇦|flag: Bosnia & Herzegovina|ba||flag-ba bosnia_herzegovina
🇧🇧|flag: Barbados|bb||flag-bb barbados
🇧🇩|flag: Bangladesh|bd||flag-bd bangladesh
🇧🇪|flag: Belgium|be||flag-be belgium
🇧🇫|flag: Burkina Faso|bf||flag-bf burkina_faso
🇧🇬|flag: Bulgaria|bg||flag-bg bulgaria
🇧🇭|flag: Bahrain|bh||flag-bh bahrain
🇧🇮|flag: Burundi|bi||flag-bi burundi
🇧🇯|flag: Benin|bj||flag-bj benin
🇧🇱|flag: St. Barthélemy|bl||flag-bl st_barthelemy
🇧🇲|flag: Bermuda|bm||flag-bm bermuda
🇧🇳|flag: Brunei|bn||flag-bn brunei
🇧🇴|flag: Bolivia|bo||flag-bo bolivia
🇧🇶|flag: Caribbean Netherlands|bq||flag-bq caribbean_netherlands
🇧🇷|flag: Brazil|br||flag-br brazil
🇧🇸|flag: Bahamas|bs||flag-bs bahamas
🇧🇹|flag: Bhutan|bt||flag-bt bhutan
🇧🇻|flag: Bouvet Island|bv||flag-bv bouvet_island
🇧🇼|flag: Botswana|bw||flag-bw botswana
🇧🇾|flag: Belarus|by||flag-by belarus
🇧🇿|flag: Belize|bz||flag-bz belize
🇨🇦|flag: Canada|ca||flag-ca canada
🇨🇨|flag: Cocos (Keeling) Islands|cc||flag-cc cocos_islands
🇨🇩|flag: Congo - Kinshasa|cd||flag-cd congo_kinshasa
🇨🇫|flag: Central African Republic|cf||flag-cf central_african_republic
🇨🇬|flag: Congo - Brazzaville|cg||flag-cg congo_brazzaville
🇨🇭|flag: Switzerland|ch||flag-ch switzerland
🇨🇮|flag: Côte d’Ivoire|ci||flag-ci cote_divoire
🇨🇰|flag: Cook Islands|ck||flag-ck cook_islands
🇨🇱|flag: Chile|cl||flag-cl chile
🇨🇲|flag: Cameroon|cm||flag-cm cameroon
🇨🇳|flag: China|cn||cn flag-cn
🇨🇴|flag: Colombia|co||flag-co colombia
🇨🇵|flag: Clipperton Island|cp||flag-cp clipperton_island
🇨🇶|flag: Sark|cq||flag-sark
🇨🇷|flag: Costa Rica|cr||flag-cr costa_rica
🇨🇺|flag: Cuba|cu||flag-cu cuba
🇨🇻|flag: Cape Verde|cv||flag-cv cape_verde
🇨🇼|flag: Curaçao|cw||flag-cw curacao
🇨🇽|flag: Christmas Island|cx||flag-cx christmas_island
🇨🇾|flag: Cyprus|cy||flag-cy cyprus
🇨🇿|flag: Czechia|cz||flag-cz czech_republic
🇩🇪|flag: Germany|de||de flag-de
🇩🇬|flag: Diego Garcia|dg||flag-dg diego_garcia
🇩🇯|flag: Djibouti|dj||flag-dj djibouti
🇩🇰|flag: Denmark|dk||flag-dk denmark
🇩🇲|flag: Dominica|dm||flag-dm dominica
🇩🇴|flag: Dominican Republic|do||flag-do dominican_republic
🇩🇿|flag: Algeria|dz||flag-dz algeria
🇪🇦|flag: Ceuta & Melilla|ea||flag-ea ceuta_melilla
🇪🇨|flag: Ecuador|ec||flag-ec ecuador
🇪🇪|flag: Estonia|ee||flag-ee estonia
🇪🇬|flag: Egypt|eg||flag-eg egypt
🇪🇭|flag: Western Sahara|eh||flag-eh western_sahara
🇪🇷|flag: Eritrea|er||flag-er eritrea
🇪🇸|flag: Spain|es||es flag-es
🇪🇹|flag: Ethiopia|et||flag-et ethiopia
🇪🇺|flag: European Union|eu||flag-eu eu european_union
🇫🇮|flag: Finland|fi||flag-fi finland
🇫🇯|flag: Fiji|fj||flag-fj fiji
🇫🇰|flag: Falkland Islands|fk||flag-fk falkland_islands
🇫🇲|flag: Micronesia|fm||flag-fm micronesia
🇫🇴|flag: Faroe Islands|fo||flag-fo faroe_islands
🇫🇷|flag: France|fr||fr flag-fr
🇬🇦|flag: Gabon|ga||flag-ga gabon
🇬🇧|flag: United Kingdom|gb||gb uk flag-gb
🇬🇩|flag: Grenada|gd||flag-gd grenada
🇬🇪|flag: Georgia|ge||flag-ge georgia
🇬🇫|flag: French Guiana|gf||flag-gf french_guiana
🇬🇬|flag: Guernsey|gg||flag-gg guernsey
🇬🇭|flag: Ghana|gh||flag-gh ghana
🇬🇮|flag: Gibraltar|gi||flag-gi gibraltar
🇬🇱|flag: Greenland|gl||flag-gl greenland
🇬🇲|flag: Gambia|gm||flag-gm gambia
🇬🇳|flag: Guinea|gn||flag-gn guinea
🇬🇵|flag: Guadeloupe|gp||flag-gp guadeloupe
🇬🇶|flag: Equatorial Guinea|gq||flag-gq equatorial_guinea
🇬🇷|flag: Greece|gr||flag-gr greece
🇬🇸|flag: South Georgia & South Sandwich Islands|gs||flag-gs south_georgia_south_sandwich_islands
🇬🇹|flag: Guatemala|gt||flag-gt guatemala
🇬🇺|flag: Guam|gu||flag-gu guam
🇬🇼|flag: Guinea-Bissau|gw||flag-gw guinea_bissau
🇬🇾|flag: Guyana|gy||flag-gy guyana
🇭🇰|flag: Hong Kong SAR China|hk||flag-hk hong_kong
🇭🇲|flag: Heard Island & McDonald Islands|hm||flag-hm heard_mcdonald_islands
🇭🇳|flag: Honduras|hn||flag-hn honduras
🇭🇷|flag: Croatia|hr||flag-hr croatia
🇭🇹|flag: Haiti|ht||flag-ht haiti
🇭🇺|flag: Hungary|hu||flag-hu hungary
🇮🇨|flag: Canary Islands|ic||flag-ic canary_islands
🇮🇩|flag: Indonesia|id||flag-id indonesia
🇮🇪|flag: Ireland|ie||flag-ie ireland
🇮🇱|flag: Israel|il||flag-il israel
🇮🇲|flag: Isle of Man|im||flag-im isle_of_man
🇮🇳|flag: India|in||flag-in india
🇮🇴|flag: British Indian Ocean Territory|io||flag-io british_indian_ocean_territory
🇮🇶|flag: Iraq|iq||flag-iq iraq
🇮🇷|flag: Iran|ir||flag-ir iran
🇮🇸|flag: Iceland|is||flag-is iceland
🇮🇹|flag: Italy|it||it flag-it
🇯🇪|flag: Jersey|je||flag-je jersey
🇯🇲|flag: Jamaica|jm||flag-jm jamaica
🇯🇴|flag: Jordan|jo||flag-jo jordan
🇯🇵|flag: Japan|jp||jp flag-jp
🇰🇪|flag: Kenya|ke||flag-ke kenya
🇰🇬|flag: Kyrgyzstan|kg||flag-kg kyrgyzstan
🇰🇭|flag: Cambodia|kh||flag-kh cambodia
🇰🇮|flag: Kiribati|ki||flag-ki kiribati
🇰🇲|flag: Comoros|km||flag-km comoros
🇰🇳|flag: St. Kitts & Nevis|kn||flag-kn st_kitts_nevis
🇰🇵|flag: North Korea|kp||flag-kp north_korea
🇰🇷|flag: South Korea|kr||kr flag-kr
🇰🇼|flag: Kuwait|kw||flag-kw kuwait
🇰🇾|flag: Cayman Islands|ky||flag-ky cayman_islands
🇰🇿|flag: Kazakhstan|kz||flag-kz kazakhstan
🇱🇦|flag: Laos|la||flag-la laos
🇱🇧|flag: Lebanon|lb||flag-lb lebanon
🇱🇨|flag: St. Lucia|lc||flag-lc st_lucia
🇱🇮|flag: Liechtenstein|li||flag-li liechtenstein
🇱🇰|flag: Sri Lanka|lk||flag-lk sri_lanka
🇱🇷|flag: Liberia|lr||flag-lr liberia
🇱🇸|flag: Lesotho|ls||flag-ls lesotho
🇱🇹|flag: Lithuania|lt||flag-lt lithuania
🇱🇺|flag: Luxembourg|lu||flag-lu luxembourg
🇱🇻|flag: Latvia|lv||flag-lv latvia
🇱🇾|flag: Libya|ly||flag-ly libya
🇲🇦|flag: Morocco|ma||flag-ma morocco
🇲🇨|flag: Monaco|mc||flag-mc monaco
🇲🇩|flag: Moldova|md||flag-md moldova
🇲🇪|flag: Montenegro|me||flag-me montenegro
🇲🇫|flag: St. Martin|mf||flag-mf st_martin
🇲🇬|flag: Madagascar|mg||flag-mg madagascar
🇲🇭|flag: Marshall Islands|mh||flag-mh marshall_islands
🇲🇰|flag: North Macedonia|mk||flag-mk macedonia
🇲🇱|flag: Mali|ml||flag-ml mali
🇲🇲|flag: Myanmar (Burma)|mm||flag-mm myanmar
🇲🇳|flag: Mongolia|mn||flag-mn mongolia
🇲🇴|flag: Macao SAR China|mo||flag-mo macau
🇲🇵|flag: Northern Mariana Islands|mp||flag-mp northern_mariana_islands
🇲🇶|flag: Martinique|mq||flag-mq martinique
🇲🇷|flag: Mauritania|mr||flag-mr mauritania
🇲🇸|flag: Montserrat|ms||flag-ms montserrat
🇲🇹|flag: Malta|mt||flag-mt malta
🇲🇺|flag: Mauritius|mu||flag-mu mauritius
🇲🇻|flag: Maldives|mv||flag-mv maldives
🇲🇼|flag: Malawi|mw||flag-mw malawi
🇲🇽|flag: Mexico|mx||flag-mx mexico
🇲🇾|flag: Malaysia|my||flag-my malaysia
🇲🇿|flag: Mozambique|mz||flag-mz mozambique
🇳🇦|flag: Namibia|na||flag-na namibia
🇳🇨|flag: New Caledonia|nc||flag-nc new_caledonia
🇳🇪|flag: Niger|ne||flag-ne niger
🇳🇫|flag: Norfolk Island|nf||flag-nf norfolk_island
🇳🇬|flag: Nigeria|ng||flag-ng nigeria
🇳🇮|flag: Nicaragua|ni||flag-ni nicaragua
🇳🇱|flag: Netherlands|nl||flag-nl netherlands
🇳🇴|flag: Norway|no||flag-no norway
🇳🇵|flag: Nepal|np||flag-np nepal
🇳🇷|flag: Nauru|nr||flag-nr nauru
🇳🇺|flag: Niue|nu||flag-nu niue
🇳🇿|flag: New Zealand|nz||flag-nz new_zealand
🇴🇲|flag: Oman|om||flag-om oman
🇵🇦|flag: Panama|pa||flag-pa panama
🇵🇪|flag: Peru|pe||flag-pe peru
🇵🇫|flag: French Polynesia|pf||flag-pf french_polynesia
🇵🇬|flag: Papua New Guinea|pg||flag-pg papua_new_guinea
🇵🇭|flag: Philippines|ph||flag-ph philippines
🇵🇰|flag: Pakistan|pk||flag-pk pakistan
🇵🇱|flag: Poland|pl||flag-pl poland
🇵🇲|flag: St. Pierre & Miquelon|pm||flag-pm st_pierre_miquelon
🇵🇳|flag: Pitcairn Islands|pn||flag-pn pitcairn_islands
🇵🇷|flag: Puerto Rico|pr||flag-pr puerto_rico
🇵🇸|flag: Palestinian Territories|ps||flag-ps palestinian_territories
🇵🇹|flag: Portugal|pt||flag-pt portugal
🇵🇼|flag: Palau|pw||flag-pw palau
🇵🇾|flag: Paraguay|py||flag-py paraguay
🇶🇦|flag: Qatar|qa||flag-qa qatar
🇷🇪|flag: Réunion|re||flag-re reunion
🇷🇴|flag: Romania|ro||flag-ro romania
🇷🇸|flag: Serbia|rs||flag-rs serbia
🇷🇺|flag: Russia|ru||ru flag-ru
🇷🇼|flag: Rwanda|rw||flag-rw rwanda
🇸🇦|flag: Saudi Arabia|sa||flag-sa saudi_arabia
🇸🇧|flag: Solomon Islands|sb||flag-sb solomon_islands
🇸🇨|flag: Seychelles|sc||flag-sc seychelles
🇸🇩|flag: Sudan|sd||flag-sd sudan
🇸🇪|flag: Sweden|se||flag-se sweden
🇸🇬|flag: Singapore|sg||flag-sg singapore
🇸🇭|flag: St. Helena, Ascension & Tristan da Cunha|sh||flag-sh st_helena
🇸🇮|flag: Slovenia|si||flag-si slovenia
🇸🇯|flag: Svalbard & Jan Mayen|sj||flag-sj svalbard_jan_mayen
🇸🇰|flag: Slovakia|sk||flag-sk slovakia
🇸🇱|flag: Sierra Leone|sl||flag-sl sierra_leone
🇸🇲|flag: San Marino|sm||flag-sm san_marino
🇸🇳|flag: Senegal|sn||flag-sn senegal
🇸🇴|flag: Somalia|so||flag-so somalia
🇸🇷|flag: Suriname|sr||flag-sr suriname
🇸🇸|flag: South Sudan|ss||flag-ss south_sudan
🇸🇹|flag: São Tomé & Príncipe|st||flag-st sao_tome_principe
🇸🇻|flag: El Salvador|sv||flag-sv el_salvador
🇸🇽|flag: Sint Maarten|sx||flag-sx sint_maarten
🇸🇾|flag: Syria|sy||flag-sy syria
🇸🇿|flag: Eswatini|sz||flag-sz swaziland
🇹🇦|flag: Tristan da Cunha|ta||flag-ta tristan_da_cunha
🇹🇨|flag: Turks & Caicos Islands|tc||flag-tc turks_caicos_islands
🇹🇩|flag: Chad|td||flag-td chad
🇹🇫|flag: French Southern and Antarctic Lands|tf||flag-tf french_southern_territories
🇹🇬|flag: Togo|tg||flag-tg togo
🇹🇭|flag: Thailand|th||flag-th thailand
🇹🇯|flag: Tajikistan|tj||flag-tj tajikistan
🇹🇰|flag: Tokelau|tk||flag-tk tokelau
🇹🇱|flag: Timor-Leste|tl||flag-tl timor_leste
🇹🇲|flag: Turkmenistan|tm||flag-tm turkmenistan
🇹🇳|flag: Tunisia|tn||flag-tn tunisia
🇹🇴|flag: Tonga|to||flag-to tonga
🇹🇷|flag: Türkiye|tr||flag-tr tr
🇹🇹|flag: Trinidad & Tobago|tt||flag-tt trinidad_tobago
🇹🇻|flag: Tuvalu|tv||flag-tv tuvalu
🇹🇼|flag: Taiwan|tw||flag-tw taiwan
🇹🇿|flag: Tanzania|tz||flag-tz tanzania
🇺🇦|flag: Ukraine|ua||flag-ua ukraine
🇺🇬|flag: Uganda|ug||flag-ug uganda
🇺🇲|flag: U.S. Outlying Islands|um||flag-um us_outlying_islands
🇺🇳|flag: United Nations|un||flag-un united_nations
🇺🇸|flag: United States|us||us flag-us
🇺🇾|flag: Uruguay|uy||flag-uy uruguay
🇺🇿|flag: Uzbekistan|uz||flag-uz uzbekistan
🇻🇦|flag: Vatican City|va||flag-va vatican_city
🇻🇨|flag: St. Vincent & Grenadines|vc||flag-vc st_vincent_grenadines
🇻🇪|flag: Venezuela|ve||flag-ve venezuela
🇻🇬|flag: British Virgin Islands|vg||flag-vg british_virgin_islands
🇻🇮|flag: U.S. Virgin Islands|vi||flag-vi us_virgin_islands
🇻🇳|flag: Vietnam|vn||flag-vn vietnam
🇻🇺|flag: Vanuatu|vu||flag-vu vanuatu
🇼🇫|flag: Wallis & Futuna|wf||flag-wf wallis_futuna
🇼🇸|flag: Samoa|ws||flag-ws samoa
🇽🇰|flag: Kosovo|xk||flag-xk kosovo
🇾🇪|flag: Yemen|ye||flag-ye yemen
🇾🇹|flag: Mayotte|yt||flag-yt mayotte
🇿🇦|flag: South Africa|za||flag-za south_africa
🇿🇲|flag: Zambia|zm||flag-zm zambia
🇿🇼|flag: Zimbabwe|zw||flag-zw zimbabwe
🏴󠁧󠁢󠁥󠁮󠁧󠁿|flag: England|gbeng||flag-england england
🏴󠁧󠁢󠁳󠁣󠁴󠁿|flag: Scotland|gbsct||flag-scotland scotland
🏴󠁧󠁢󠁷󠁬󠁳󠁿|flag: Wales|gbwls||flag-wales wales`});var Oh,Uh,Ia,Ca,ms=$(()=>{"use strict";y();Oh=`👍 ❤️ 😂 🎉 🙏 👀 ✅ 🔥 👎 👏 👋 💪 🤝 🤞 🤷 🤦 😀 😄 😊 🙂 😉 😍 😎 🥳 🤔 😅 😬 🙄 😢 😭 😱 😡
💯 ✨ 🚀 💡 ⭐ ❌ ⚠️ ❓ ☕ 🍕 🎂 🎁 🏆 📌 ⏰ 🐛`.split(/\s/),Uh=200,Ia=e=>` ${e.toLowerCase().replace(/[\s:,_-]+/g," ").trim()}`,Ca=class{groups;common;#e;#t;constructor(t){this.groups=t.split(`

`).map(n=>n.split(`
`).map(r=>{let[i="",o="",s="",c="",d=""]=r.split("|");return{char:i,name:o,words:`${Ia(o)} ${s}`,light:c,codes:d.split(" ").filter(Boolean)}}));let a=this.groups.flat();this.common=Oh.flatMap(n=>a.find(r=>r.char===n)??[]),this.#e=[...new Set([...this.common,...a])],this.#t=new Map(this.#e.flatMap(n=>n.codes.map(r=>[r,n])))}withCode(t){return this.#t.get(t)}completing(t){let a=i=>+(i===t)+Number(i.startsWith(t)),n=[...this.#t].filter(([i])=>`_${i}`.includes(`_${t}`)).sort(([i],[o])=>a(o)-a(i)),r=new Set;return n.filter(([,i])=>!r.has(i)&&r.add(i))}find(t){let a=Ia(t),n=a.split(/(?= )/),r=({name:o})=>+(Ia(o)===a)+Number(Ia(o).startsWith(a));return this.#e.filter(o=>o.char===t.trim()||n.every(s=>o.words.includes(s))).sort((o,s)=>r(s)-r(o)).slice(0,Uh)}}});var ys={};un(ys,{emojiOf:()=>jh,emojis:()=>ws});var ws,jh,bs=$(()=>{"use strict";y();fs();ms();ws=new Ca(gs),jh=e=>ws.withCode(e)?.char});async function Ts(e,t=!1,a){let n=indexedDB.open(Hh(e));n.onupgradeneeded=()=>t?n.transaction.abort():n.result.createObjectStore(zh);let r=new Po(await rt(n),a),i=Math.random();t||await r.use(s=>rt(s.put(i,"owner")),"readwrite");let o=(s,c)=>new Promise((d,l)=>{let[{transaction:u},h]=[s,s.get("owner")];h.onsuccess=()=>h.result===i||u.abort();for(let[f,g]of c)g===void 0?s.delete(f):s.put(g,f);u.oncomplete=()=>d(),u.onabort=()=>l(u.error??no("another tab has the keys"))});return{get:(...s)=>r.use(c=>Promise.all(s.map(d=>rt(c.get(d))))),async scan(s,c=s,d){let l=IDBKeyRange.bound(c,`${s}~`,!0),[u,h]=await r.use(f=>Promise.all([rt(f.getAllKeys(l,d)),rt(f.getAll(l,d))]));return u.map((f,g)=>[f,h[g]])},async write(s,c){t||await r.use(d=>o(d,s),"readwrite",c)},close:()=>r.close()}}var La,zh,Hh,Vn=$(()=>{"use strict";y();Mo();nt();La=e=>e>="8",zh="rows",Hh=e=>`throng-keys-${e}`});var Gh,Ps,Ms=$(()=>{"use strict";y();Gh=Object.getOwnPropertyNames,Ps=(e,t)=>function(){try{return t||(0,e[Gh(e)[0]])((t={exports:{}}).exports,t),t.exports}catch(n){throw t=0,n}}});var Is,Cs=$(()=>{"use strict";y();Ms();Is=Ps({"(disabled):crypto"(){}})});var Ns={};un(Ns,{default:()=>Bh});var Bh,Rs=$(()=>{"use strict";y();Cs();Bh=Is()});function Ep(e,t){return new Proxy(e,{get(a,n,r){return n in t?t[n]:e[n]},set(a,n,r){return n in t&&delete t[n],e[n]=r,!0},deleteProperty(a,n){let r=!1;return n in t&&(delete t[n],r=!0),n in e&&(delete e[n],r=!0),r},ownKeys(a){let n=Reflect.ownKeys(e),r=Reflect.ownKeys(t),i=new Set(r);return[...n.filter(o=>!i.has(o)),...r]},defineProperty(a,n,r){return n in t&&delete t[n],Reflect.defineProperty(e,n,r),!0},getOwnPropertyDescriptor(a,n){return n in t?Reflect.getOwnPropertyDescriptor(t,n):Reflect.getOwnPropertyDescriptor(e,n)},has(a,n){return n in t||n in e}})}async function Sp(){if(kp!==void 0&&globalThis.crypto!==void 0)return globalThis.crypto.subtle;try{let{webcrypto:e}=await Promise.resolve().then(()=>(Rs(),Ns));return e.subtle}catch(e){throw new Qt(e)}}function Xt(e,t){if(t<=0)throw new Error("i2Osp: too small size");if(e>=256**t)throw new Error("i2Osp: too large integer");let a=new Uint8Array(t);for(let n=0;n<t&&e;n++)a[t-(n+1)]=e%256,e=Math.floor(e/256);return a}function st(...e){let t=0;for(let r of e)t+=r.length;let a=new Uint8Array(t),n=0;for(let r of e)a.set(r,n),n+=r.length;return a}function Tp(e){let t=e.replace(/-/g,"+").replace(/_/g,"/"),a=atob(t),n=new Uint8Array(a.length);for(let r=0;r<a.length;r++)n[r]=a.charCodeAt(r);return n}function Pp(e,t){if(e.byteLength!==t.byteLength)throw new Error("xor: different length inputs");let a=new Uint8Array(e.byteLength);for(let n=0;n<e.byteLength;n++)a[n]=e[n]^t[n];return a}function Ua(e){return new Uint8Array(q(e))}function q(e){return e instanceof ArrayBuffer?e:ArrayBuffer.isView(e)?new Uint8Array(e.buffer,e.byteOffset,e.byteLength).slice().buffer:new Uint8Array(e).slice().buffer}function Ds(e){if("auth"in e&&e.auth===!1)throw new Qt("Auth and AuthPSK modes are not supported by this KEM")}function qs(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}function Ve(e,t=""){if(typeof e!="number")throw new TypeError(Zt(t)+"expected number, got "+typeof e);if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Zt(t)+"expected integer >= 0, got "+e);return e}function Sr(e,t="outputLen"){if(Ve(e,t),e>=2**29)throw new RangeError(Zt(t)+"expected fewer than 2^29 bytes");return e}function sf(e,t=""){if(typeof e!="boolean")throw new TypeError(Zt(t)+"expected boolean, got type="+typeof e);return e}function ea(e,t,a=""){if(qs(e)&&(t===void 0||e.length===t))return e;t!==void 0&&Ve(t,"length");let n=qs(e),r=t!==void 0?` of length ${t}`:"",i=n?`length=${e.length}`:`type=${typeof e}`,o=Zt(a)+"expected Uint8Array"+r+", got "+i;throw n?new RangeError(o):new TypeError(o)}function xr(e){if(typeof e!="function"||typeof e.create!="function")throw new TypeError("expected hash wrapped by utils.createHasher");if(Object.prototype.hasOwnProperty.call(e,"tupleMode")&&e.tupleMode)throw new TypeError("expected a byte-stream hash");if(Ve(e.outputLen),Ve(e.blockLen),e.outputLen<1||e.blockLen<1)throw new Error("hash blockLen / outputLen must be >= 1")}function Vt(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got type='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error("digest() was already called")}function cc(e,t){ea(e,void 0,"output");let a=t.outputLen;if(!(e.length>=a))throw new RangeError('"output" expected length >= '+a)}function ct(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function zs(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function cf(e,t){try{return Sr(e.outputLen),e.update(t).digest()}catch(a){throw e.destroy(),a}}function lf(e){let t;try{return t=new Uint8Array(Sr(e.outputLen)),e.digestInto(t),t}catch(a){throw t&&ct(t),e.destroy(),a}}function df(e,t,a,n=!1){let r=Uint8Array.prototype,i=Object.getPrototypeOf,o=ArrayBuffer.isView,s=Object.prototype.hasOwnProperty,c=Object.getOwnPropertyDescriptor(i(r),Symbol.toStringTag).get;return Object.freeze(Object.assign((l,u)=>n&&u!==void 0||!o(l)||i(l)!==r||c.call(l)!=="Uint8Array"||s.call(l,"length")||s.call(l,"buffer")||s.call(l,"byteOffset")||s.call(l,"byteLength")||l.length>t?e(l,u):a(l,l.length),e))}function uf(e,t,a){let n=t(void 0);return e.outputLen=n.outputLen,e.blockLen=n.blockLen,e.canXOF=n.canXOF,e.create=r=>t(r),a&&Object.assign(e,a),Object.freeze(e)}function hf(e,t){return uf((n,r)=>{let i=e(r);try{return i.update(n).digest()}catch(o){throw i.destroy(),o}},e,t)}function ff(e,t,a){return xr(e),a===void 0&&(a=new Uint8Array(e.outputLen)),$a(e,a,t)}function mf(e,t,a,n=32,r){xr(e),Ve(n,"length"),ea(t,void 0,"prk");let i=e.outputLen;if(t.length<i)throw new Error('"prk" must be at least HashLen octets');if(n>255*i)throw new Error("Length must be <= 255*HashLen");let o=Math.ceil(n/i);if(a===void 0?a=gf:ea(a,void 0,"info"),!o)return r&&ct(t),new Uint8Array;let s=r&&o===1?t:new Uint8Array(o*i),{iHash:c,oHash:d}=$a.create(e,t),l=r?t:new Uint8Array(i),u=o>1?r?.iHash||e.create():void 0;for(let f=0;f<o-1;f++){Ht[0]=f+1;let g=c._cloneInto(u);f&&g.update(l),g.update(a).update(Ht).digestInto(l),d._cloneInto(u).update(l).digestInto(l),s.set(l,i*f)}if(Ht[0]=o,o>1&&c.update(l),c.update(a).update(Ht).digestInto(l),d.update(l).digestInto(l),s.set(l,i*(o-1)),c.destroy(),d.destroy(),u?.destroy(),l!==s&&ct(l),ct(Ht),n===s.length)return s;let h=s.slice(0,n);return ct(s),h}function bf(e,t,a,n){let r=wf(a),i=yf(a);e.setUint32(t,n?i:r,n),e.setUint32(t+4,n?r:i,n)}function lc(e,t,a){let n=0;for(let r=2,i=0;i<e.length;r++){let o=2;for(;r%o;)o++;if(o===r){let s=t(r)%1*4294967296|0;e[i++]=s,n=(n<<5)-n+s|0}}if(n!==a)throw new Error("invalid SHA2 constants");return e}function vf(e,t,a){e[t]=a>>>24,e[t+1]=a>>>16,e[t+2]=a>>>8,e[t+3]=a}function uc(e,t){let a=e[0],n=e[1],r=e[2],i=e[3],o=e[4],s=e[5],c=e[6],d=e[7],l=0,u=0;for(let h=0;h<64;h+=2){let f=h&15,g=t[f];if(h>=16){let w=t[f+1&15],x=t[f+14&15];g=(g+((w>>>7|w<<25)^(w>>>18|w<<14)^w>>>3)|0)+(t[f+9&15]+((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[f]=g}l=((d+Gs[h]|0)+g|0)+(c^o&(s^c))|0,l=l+((o>>>6|o<<26)^(o>>>11|o<<21)^(o>>>25|o<<7))|0,u=((a>>>2|a<<30)^(a>>>13|a<<19)^(a>>>22|a<<10))+(a&n^r&(a^n))|0,d=c,c=s,s=o,o=i+l|0,i=r,r=n,n=a,a=l+u|0;let k=h+1&15,v=t[k];if(h>=16){let w=t[k+1&15],x=t[k+14&15];v=(v+((w>>>7|w<<25)^(w>>>18|w<<14)^w>>>3)|0)+(t[k+9&15]+((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[k]=v}l=((d+Gs[h+1]|0)+v|0)+(c^o&(s^c))|0,l=l+((o>>>6|o<<26)^(o>>>11|o<<21)^(o>>>25|o<<7))|0,u=((a>>>2|a<<30)^(a>>>13|a<<19)^(a>>>22|a<<10))+(a&n^r&(a^n))|0,d=c,c=s,s=o,o=i+l|0,i=r,r=n,n=a,a=l+u|0}e[0]=a+e[0]|0,e[1]=n+e[1]|0,e[2]=r+e[2]|0,e[3]=i+e[3]|0,e[4]=o+e[4]|0,e[5]=s+e[5]|0,e[6]=c+e[6]|0,e[7]=d+e[7]|0}function Ef(e,t,a,n,r,i){i.set(a);for(let s=0;;s+=64){let c=Math.min(64,Math.max(0,t-s)),d=0;for(;d+4<=c;d+=4){let f=s+d;r[d>>>2]=e[f]<<24|e[f+1]<<16|e[f+2]<<8|e[f+3]}for(let f=d>>>2;f<16;f++)r[f]=0;let l=0,u=24;for(;d<c;d++,u-=8)l|=e[s+d]<<u;t>=s&&c<64&&(r[d>>>2]=l|128<<u);let h=t-s<56;if(h&&(r[15]=t*8),uc(i,r),h)break}let o=new Uint8Array(n);for(let s=0;s<n;s+=4)vf(o,s,i[s>>>2]);return o}function Sf(e,t,a,n){let r=!nr,i=r?Da:new Int32Array(16),o=r?kf:new Int32Array(8);r&&(nr=!0);try{return Ef(e,t,a,n,i,o)}finally{for(let s=0;s<16;s++)i[s]=0;for(let s=0;s<8;s++)o[s]=0;r&&(nr=!1)}}function xf(e,t){let a=e.outputLen;return df(e,119,(n,r)=>Sf(n,r,t,a))}function pe(e){if(e.buffer instanceof ArrayBuffer)return e.byteOffset===0&&e.byteLength===e.buffer.byteLength?e.buffer:e.buffer.slice(e.byteOffset,e.byteOffset+e.byteLength);{let t=new ArrayBuffer(e.byteLength);return new Uint8Array(t).set(e,0),t}}function Ie(e){if(typeof Buffer<"u")return Buffer.from(e).toString("base64");{let t="";return e.forEach(a=>t+=String.fromCharCode(a)),globalThis.btoa(t)}}function hc(e){if(typeof Buffer<"u")return Uint8Array.from(Buffer.from(e,"base64"));{let t=globalThis.atob(e),a=new Uint8Array(t.length);for(let n=0;n<t.length;n++)a[n]=t.charCodeAt(n);return a}}function Pf(e,t){let a=new Uint8Array(e.length+t.length);return a.set(e,0),a.set(t,e.length),a}function qe(e){crypto.getRandomValues(e);for(let t=0;t<e.length;t++)e[t]^=e[t]}async function Mf(e,t,a){return{async open(n,r,i,o,s){try{let c=await a.open({recipientKey:n,enc:pe(r),info:pe(o)},pe(i),s?pe(s):new ArrayBuffer);return new Uint8Array(c)}catch(c){throw new Gt(`${c}`)}},async seal(n,r,i,o){let s=await a.seal({recipientPublicKey:n,info:pe(i)},pe(r),o?pe(o):new ArrayBuffer);return{ct:new Uint8Array(s.ct),enc:new Uint8Array(s.enc)}},async exportSecret(n,r,i,o){let s=await a.createSenderContext({recipientPublicKey:n,info:pe(o)});return{enc:new Uint8Array(s.enc),secret:new Uint8Array(await s.export(pe(r),i))}},async importSecret(n,r,i,o,s){try{let c=await a.createRecipientContext({recipientKey:n,info:pe(s),enc:pe(i)});return new Uint8Array(await c.export(pe(r),o))}catch(c){throw new Gt(`${c}`)}},async importPrivateKey(n){try{let r=e.kem==="DHKEM-P521-HKDF-SHA512"?If(n):n;return await a.kem.deserializePrivateKey(pe(r))}catch(r){throw new Gt(`${r}`)}},async importPublicKey(n){try{return await a.kem.deserializePublicKey(pe(n))}catch(r){throw new Gt(`${r}`)}},async exportPublicKey(n){return new Uint8Array(await a.kem.serializePublicKey(n))},async exportPrivateKey(n){return new Uint8Array(await a.kem.serializePrivateKey(n))},async encryptAead(n,r,i,o){return t.encrypt(n,r,i||new Uint8Array,o)},async decryptAead(n,r,i,o){try{return await t.decrypt(n,r,i||new Uint8Array,o)}catch(s){throw new Gt(`${s}`)}},async deriveKeyPair(n){let r=await a.kem.deriveKeyPair(pe(n));return{privateKey:r.privateKey,publicKey:r.publicKey}},async generateKeyPair(){let n=await a.kem.generateKeyPair();return{privateKey:n.privateKey,publicKey:n.publicKey}},keyLength:a.aead.keySize,nonceLength:a.aead.nonceSize}}function If(e){let t=66-e.byteLength;return Pf(new Uint8Array(t),e)}function ce(e,t){if(e.length!==t.length)return!1;let a=0;for(let n=0;n<e.length;n++)a|=e[n]^t[n];return a===0}function V(...e){let t=new Uint8Array(e.reduce((n,{length:r})=>n+r,0)),a=0;for(let n of e)t.set(n,a),a+=n.length;return t}function pc(e,...t){let a=new Pe;for(let n of t)a.uint(e,n);return a.done()}async function _t(e){try{return await e()}catch{return}}async function Ar(e){let{x:t}=await crypto.subtle.exportKey("jwk",await fc(e));return Uint8Array.from(mt(t),a=>a.charCodeAt(0))}function Bs(e,t){return rr.has(e)||rr.set(e,t()),rr.get(e)}async function gc(){let e={kem:"DHKEM-X25519-HKDF-SHA256",kdf:"HKDF-SHA256",aead:"AES128GCM"},t=new nf({kem:new of,kdf:new rf,aead:new Dp});return await Promise.all([t.kem.generateKeyPair(),Ar(dr(32))]),{name:"MLS_128_DHKEMX25519_AES128GCM_SHA256_Ed25519",rng:{randomBytes:dr},hpke:await Mf(e,{encrypt:$s("encrypt"),decrypt:$s("decrypt")},t),kdf:{size:32,extract:async(a,n)=>ff(ot,n,a),expand:async(...a)=>mf(ot,...a)},hash:{digest:async a=>ot(a),mac:async(a,n)=>$a(ot,a,n),verifyMac:async(a,n,r)=>Et(n,$a(ot,a,r))},signature:{keygen:()=>Promise.reject(new Error("the keys of devices come from seeds")),sign:async(a,n)=>new Uint8Array(await crypto.subtle.sign("Ed25519",await Bs(a,()=>fc(a)),V(n))),async verify(a,n,r){return Bs(a,()=>crypto.subtle.importKey("raw",V(a),"Ed25519",!1,["verify"])).then(o=>crypto.subtle.verify("Ed25519",o,V(r),V(n))).catch(()=>!1)}}}}function Lf(e,t){try{let a=Nf(new z(e));for(let i of[1,3,2])Oe(a.attributes,i);let n=i=>Oe(a.attributes,i)===Oe(t.attributes,i);return(a.kind===5?Rf(a):a.kind!==0||n(2))&&a.kind===t.kind&&n(1)?a:void 0}catch{return}}function Fs(e,t){let a=(r,i)=>r.seq===r.target&&r.ts>i.ts;if(a(e,t)||a(t,e))return a(e,t);let n=e.ts-t.ts||e.seq-t.seq;if(e.kind===4||t.kind===4)return e.kind===4;if(e.kind!==5&&t.kind!==5){let r=({failure:i,held:o,body:s})=>i?o?2:Math.sign(s.length):3;return(n||r(e)-r(t))>=0}return e.kind===t.kind&&n>=0&&(!e.failure||!!t.failure)&&e.sender===t.sender&&In(hr(e))===In(hr(t))}function Kf(e,t){let a=e.filter(i=>!Fs(t,i)),n=a.filter(({kind:i,sender:o,failure:s})=>i===5&&o===t.sender&&s===t.failure);return t.kind===5&&n.length>=4*dp||e.some(i=>Fs(i,t))?e:[...a,t].sort((i,o)=>i.seq-o.seq)}async function Tr({kdf:e},t,a,n){let r=t.replace(/[\s-]/g,"").toLowerCase();if(!/^[0-9a-f]{32}$/.test(r))throw wc();return e.expand(await e.extract(ee(a,16),ee(r,16)),he(n),32)}async function Uf(e,t,a,n,r){let[i,o,s]=[await Tr(e,t,a,"throng user key"),ee(a,16),new Uint8Array(ac)],c=s.subarray(0,new TextEncoder().encodeInto(r,s).written);return V(o,await Ar(i),await e.signature.sign(i,yc(o,n,c)),c)}function Wa(e){let t=bc(e),[a,n]=[H(t.subarray(0,Fa)),H(t.subarray(Fa,pr))];return{user:a,userKey:n,signatureKey:H(e.signaturePublicKey),name:Se(t.subarray(Ft))}}async function _c({signature:e},t){let a=bc(t);if(a.length<Ft||a.length>Ft+ac)return!1;let n=yc(a.subarray(0,Fa),t.signaturePublicKey,a.subarray(Ft));return e.verify(a.subarray(Fa,pr),n,a.subarray(pr,Ft))}async function vc(e,t,a){let n=new z(a),r=Ce(n),i={signaturePublicKey:n.take(32),credential:{credentialType:"basic",identity:Ce(n)}};if(!await e.signature.verify(i.signaturePublicKey,V(t,r),n.take(64))||!await _c(e,i))throw new Error("a signature is not valid");return{content:r,signer:Wa(i)}}async function ir({trusted:e,vault:t}){let a=[...e].flatMap(([r,i])=>Ec(r,i)),n=(await t.scan("n/")).flatMap(([r,i])=>i.map((o,s)=>Xa(kc,o,r.slice(2),s)));await t.write(new Map([...a,...n]))}async function zf(e,t,a){let n=r=>Tr(e,t,a,r);return{seed:await n("throng archive key"),info:await n("throng archive info"),from:0,newest:new Map}}async function Hf(e,t,a){let{seed:n,info:r}=await zf(e,t,a),i=await e.hpke.exportPublicKey((await e.hpke.deriveKeyPair(n)).publicKey),o=await Tr(e,t,a,"throng user key");return{publicKey:i,info:r,signature:await e.signature.sign(o,Sc(i))}}function N(e,t){return(a,n)=>{let r=e(a,n);if(r!==void 0){let[i,o]=r;return[t(i),o]}}}function Gf(e,t){return(a,n)=>{let r=P(e,t)(a,n);if(r!==void 0){let[i,o]=r;return i!==void 0?[i,o]:void 0}}}function P(e,t){return(a,n)=>{let r=e.reduce((i,o)=>{if(!i)return;let s=o(a,i.offset);if(!s)return;let[c,d]=s;return{values:[...i.values,c],offset:i.offset+d,totalLength:i.totalLength+d}},{values:[],offset:n,totalLength:0});if(r)return[t(...r.values),r.totalLength]}}function le(e,t){return(a,n)=>{let r=e(a,n);if(r!==void 0){let[i,o]=r,s=t(i);return s!==void 0?[s,o]:void 0}}}function ge(e,t){return Bf(e,t,(a,n)=>n)}function xc(e,t){return(a,n)=>{let r=e(a,n);return r||t(a,n)}}function Bf(e,t,a){return(n,r)=>{let i=e(n,r);if(i!==void 0){let[o,s]=i,d=t(o)(n,r+s);if(d!==void 0){let[l,u]=d;return[a(o,l),s+u]}}}}function gr(e){return()=>[e,0]}function $f(){return()=>{}}function p(e){return t=>{let[a,n]=e(t),r=new ArrayBuffer(a);return n(0,r),new Uint8Array(r)}}function D(e,t){return a=>e(t(a))}function _(e,t){return a=>{let n=t(a),r=0,i=(o,s)=>{};for(let o=0;o<e.length;o++){let[s,c]=e[o](n[o]),d=i,l=r;i=(u,h)=>{d(u,h),c(u+l,h)},r+=s}return[r,i]}}function St(e){return t=>_(e,a=>a)(t)}function Ac(e){if(e<64)return[1,(t,a)=>{new DataView(a).setUint8(t,e&63)}];if(e<16384)return[2,(t,a)=>{let n=new DataView(a);n.setUint8(t,e>>8&63|64),n.setUint8(t+1,e&255)}];if(e<1073741824)return[4,(t,a)=>{let n=new DataView(a);n.setUint8(t,e>>24&63|128),n.setUint8(t+1,e>>16&255),n.setUint8(t+2,e>>8&255),n.setUint8(t+3,e&255)}];throw new se("Length too large to encode (max is 2^30 - 1)")}function Ff(e,t=0){if(t>=e.length)throw new se("Offset beyond buffer");let a=e[t],n=a>>6;if(n===0)return{length:a&63,lengthFieldSize:1};if(n===1){if(t+2>e.length)throw new se("Incomplete 2-byte length");return{length:(a&63)<<8|e[t+1],lengthFieldSize:2}}else if(n===2){if(t+4>e.length)throw new se("Incomplete 4-byte length");return{length:(a&63)<<24|e[t+1]<<16|e[t+2]<<8|e[t+3],lengthFieldSize:4}}else throw new se("8-byte length not supported in this implementation")}function O(e){return t=>{let a=0,n=[],r=(s,c)=>{for(let d of n)d(s,c)};for(let s=0;s<t.length;s++){let[c,d]=e(t[s]),l=a;n[s]=(u,h)=>{d(u+l,h)},a+=c}let[i,o]=Ac(a);return[i+a,(s,c)=>{o(s,c),r(s+i,c)}]}}function U(e){return(t,a)=>{let n=S(t,a);if(n===void 0)return;let[r,i]=n,o=0,s=[];for(;o<r.length;){let c=e(r,o);if(c===void 0)return;let[d,l]=c;if(s.push(d)>2048)return;o+=l}return[s,i]}}function Wf(e){let t=_([D(b,hc),e],([a,n])=>[a,n]);return _([O(t)],a=>[Object.entries(a)])}function Xf(e){return N(U(P([N(S,Ie),e],(t,a)=>[t,a])),t=>{let a={};for(let[n,r]of t)a[n]=r;return a})}function Tc(e,t){let a=_([e,t],([n,r])=>[n,r]);return D(O(a),n=>Object.entries(n).map(([r,i])=>[Number(r),i]))}function Pc(e,t){return N(U(P([e,t],(a,n)=>[a,n])),a=>{let n={};for(let[r,i]of a)n[r]=i;return n})}function Mc(e){let t=_([Re,e],([a,n])=>[a,n]);return D(O(t),a=>Array.from(a.entries()))}function Vf(e){return N(U(P([ze,e],(t,a)=>[t,a])),t=>new Map(t))}function Ic(e,t,a){return a.digest(Yf(e,t))}function Yf(e,t){let a=new TextEncoder().encode(e),n=St([b,b]);return p(n)([a,t])}function xt(e){return t=>{if(t){let[a,n]=e(t);return[a+1,(r,i)=>{new DataView(i).setUint8(r,1),n(r+1,i)}]}else return[1,(a,n)=>{new DataView(n).setUint8(a,0)}]}}function At(e){return(t,a)=>{if(Ze(t,a)?.[0]==1){let r=e(t,a+1);return r===void 0?void 0:[r[0],r[1]+1]}else return[void 0,1]}}function ke(e){return t=>Object.values(e).includes(t)?Jf(e)[t]:void 0}function Jf(e){return Object.entries(e).reduce((t,[a,n])=>({...t,[n]:a}),{})}function Cc(e){return t=>{let a=ke(e)(t);return a===void 0?t.toString():a}}function Nc(e){return t=>{let a=e[t];return a===void 0?Number(t):a}}function eg(e,t){return e.extensionType===t.extensionType&&ce(e.extensionData,t.extensionData)}function tg(e,t){return e.length!==t.length?!1:e.every((a,n)=>eg(a,t[n]))}function Ir(e,t){return e.filter(a=>!ag(a.extensionType)).every(a=>t.extensions.includes(ng(a.extensionType)))}function ag(e){return typeof e!="number"}function ng(e){return typeof e=="number"?e:Mr[e]}async function ia(e,t,a,n){return n.sign(e,p(St([b,b]))([new TextEncoder().encode(`MLS 1.0 ${t}`),a]))}async function oa(e,t,a,n,r){return r.verify(e,p(St([b,b]))([new TextEncoder().encode(`MLS 1.0 ${t}`),a]),n)}function gg(e,t,a){switch(e.leafNodeSource){case"key_package":return{...e,leafNodeSource:e.leafNodeSource};case"update":return{...e,leafNodeSource:e.leafNodeSource,groupId:t,leafIndex:a};case"commit":return{...e,leafNodeSource:e.leafNodeSource,groupId:t,leafIndex:a}}}async function mg(e,t,a){return{...e,signature:await ia(t,"LeafNodeTBS",p(ca)(e),a)}}async function wg(e,t,a){return{...e,signature:await ia(t,"LeafNodeTBS",p(ca)(e),a)}}function yg(e,t,a,n){return oa(e.signaturePublicKey,"LeafNodeTBS",p(ca)(gg(e,t,a)),e.signature,n)}function bg(e,t){return oa(e.signaturePublicKey,"LeafNodeTBS",p(ca)(e),e.signature,t)}async function vg(e,t,a){return{...e,signature:await ia(t,"KeyPackageTBS",p(en)(e),a)}}async function kg(e,t){return oa(e.leafNode.signaturePublicKey,"KeyPackageTBS",p(en)(e),e.signature,t)}function Ur(e,t){return Ic("MLS 1.0 KeyPackage Reference",p(tn)(e),t)}async function Eg(e,t,a,n,r,i,o){let s=await i.hpke.generateKeyPair(),c=await i.hpke.generateKeyPair(),d={initPrivateKey:await i.hpke.exportPrivateKey(s.privateKey),hpkePrivateKey:await i.hpke.exportPrivateKey(c.privateKey),signaturePrivateKey:r.signKey},l={leafNodeSource:"key_package",hpkePublicKey:await i.hpke.exportPublicKey(c.publicKey),signaturePublicKey:r.publicKey,extensions:o??[],credential:e,capabilities:t,lifetime:a},u={version:"mls10",cipherSuite:i.name,initKey:await i.hpke.exportPublicKey(s.publicKey),leafNode:await wg(l,r.signKey,i.signature),extensions:n};return{publicPackage:await vg(u,r.signKey,i.signature),privatePackage:d}}function _e(e,t,a,n,r){return r.expand(e,p(St([ae,b,b]))([n,new TextEncoder().encode(`MLS 1.0 ${t}`),a]),n)}async function J(e,t,a){return _e(e,t,new Uint8Array,a.size,a)}async function an(e,t,a,n,r){return _e(e,t,p(ne)(a),n,r)}async function Ig(e,t,a,n,r,i){let o=new Uint8Array(i.kdf.size);return i.kdf.extract(await _e(await i.kdf.extract(o,a),"derived psk",p(nl)({id:t,index:n,count:r}),i.kdf.size,i.kdf),e)}function $g(e){return N(S,t=>({proposalType:e,proposalData:t}))}function Sl(e,t,a,n,r){return r.seal(e,n,p(St([b,b]))([new TextEncoder().encode(`MLS 1.0 ${t}`),a]),new Uint8Array)}function xl(e,t,a,n,r,i){return i.open(e,n,r,p(St([b,b]))([new TextEncoder().encode(`MLS 1.0 ${t}`),a]))}async function Al(e,t,a,n){let r=n===void 0?new Uint8Array(a.size):n,i=await a.extract(t,r);return _e(i,"epoch",p(Ke)(e),a.size,a)}async function Xg(e,t,a,n){let r=await n.extract(t,a);return _e(r,"joiner",p(Ke)(e),n.size,n)}function Vg(e){if(e===0)return 0;let t=0;for(;e>>t>0;)t++;return t-1}function Br(e){if((e&1)===0)return 0;let t=0;for(;(e>>t&1)===1;)t++;return t}function Le(e){return e%2==0}function K(e){return e*2}function Ee(e){return e/2}function Z(e){return e==0?0:(e-1)/2+1}function Il(e){return e===0?0:2*(e-1)+1}function Cl(e){return(1<<Vg(e))-1}function ve(e){let t=Il(e);return Cl(t)}function Mt(e){let t=Br(e);if(t===0)throw new B("leaf node has no children");return e^1<<t-1}function It(e){let t=Br(e);if(t===0)throw new B("leaf node has no children");return e^3<<t-1}function $r(e,t){if(!(e>=0&&e<=2*ve(t)))throw new B("outside the tree");if(e===ve(t))throw new B("root node has no parent");let a=Br(e),n=e>>a+1&1;return(e|1<<a)^n<<a+1}function Yg(e,t){let a=$r(e,t);return e<a?It(a):Mt(a)}function Ge(e,t){let a=ve(t);if(e===a)return[];let n=[];for(;e!==a;)e=$r(e,t),n.push(e);return n}function Nl(e,t){if(e===ve(t))return[];let a=Ge(e,t);return a.unshift(e),a.pop(),a.map(n=>Yg(n,t))}function Rl(e,t,a){return Ge(e,Z(a)).includes(t)}function Ws(e){switch(e.nodeType){case"parent":return e.parent.hpkePublicKey;case"leaf":return e.leaf.hpkePublicKey}}function Kl(e){let t=e.length-1;if(e[t]===void 0)throw new B("The last node in the ratchet tree must be non-blank.");let a=Qg(e.length),n=e.slice();for(;n.length<a;)n.push(void 0);return n}function Qg(e){let t=0;for(;(1<<t+1)-1<e;)t++;return(1<<t+1)-1}function Ol(e){let t=e.length-1;for(;t>=0&&e[t]===void 0;)t--;return e.slice(0,t+1)}function Wr(e){let t=e.findIndex((a,n)=>a===void 0&&Le(n));if(!(t<0))return t}function Zg(e){let t=Wr(e);return t===void 0?e.length+1:t}function em(e,t){let n=e.length+1;return[[...e,void 0,{nodeType:"leaf",leaf:t},...new Array(e.length-1)],n]}function Ul(e,t){let a=Wr(e);if(a===void 0)return em(e,t);let n=Ee(a),r=Ge(a,Z(e.length)),i=e.slice();for(let o of r){let s=e[o];if(s!==void 0){let c=s,d={nodeType:"parent",parent:{...c.parent,unmergedLeaves:[...c.parent.unmergedLeaves,n]}};i[o]=d}}return i[a]={nodeType:"leaf",leaf:t},[i,a]}function tm(e,t,a){let n=K(a),r=Ge(n,Z(e.length)),i=e.slice();for(let o of r)e[o]!==void 0&&(i[o]=void 0);return i[n]={nodeType:"leaf",leaf:t},i}function jl(e,t){let a=K(t),n=Ge(a,Z(e.length)),r=e.slice();for(let i of n)e[i]!==void 0&&(r[i]=void 0);return r[a]=void 0,Dl(r)}function Dl(e){return Kl(Ol(e))}function aa(e,t){let a=e[t];if(a===void 0){if(Le(t))return[];let r=Mt(t),i=It(t),o=aa(e,r),s=aa(e,i);return[...o,...s]}if(Le(t))return[t];let n=a.nodeType==="parent"?a.parent.unmergedLeaves:[];return[t,...n.map(r=>K(r))]}function am(e,t){let a=K(e),n=Ee(t.length),r=Nl(a,n);return Ge(a,n).filter((i,o)=>aa(t,r[o]).length!==0)}function Xr(e,t){let a=K(e),n=Z(t.length),r=Nl(a,n);return Ge(a,n).reduce((i,o,s)=>{let c=aa(t,r[s]);return c.length===0?i:[...i,{nodeIndex:o,resolution:c}]},[])}function nm(e,t){let a=e.slice(),n=new Set(t);function r(i){return n.has(i)}for(let[i,o]of e.entries())if(o!==void 0){let s=i;Le(s)&&r(Ee(s))?a[i]=void 0:o.nodeType==="parent"&&(a[i]={...o,parent:{...o.parent,unmergedLeaves:o.parent.unmergedLeaves.filter(c=>!r(c))}})}return Dl(a)}function rm(e,t,a){let n=ve(Z(e.length)),r=K(t);for(;r!=n;){r=$r(r,Z(e.length));let i=e[r];if(i!==void 0){if(i.nodeType==="leaf")throw new B("Expected parent node");let o=a(r,i.parent);if(o!==void 0)return[o,r]}}}function Vr(e,t){return rm(e,Ee(t),(a,n)=>a)?.[0]??ve(Z(e.length))}function im(e,t){let a=e.findIndex((n,r)=>{if(Le(r)&&n!==void 0){if(n.nodeType==="parent")throw new B("Found parent node in leaf node position");return ce(p(Je)(n.leaf),p(Je)(t))}return!1});return a===-1?void 0:Ee(a)}function ql(e,t){let a=e[K(t)];if(a===void 0||a.nodeType==="parent")throw new E("Unable to find leafnode for leafIndex");return a.leaf.signaturePublicKey}async function ut(e,t){return Ya(e,Cl(e.length),t)}async function Ya(e,t,a){if(Le(t)){let n=e[t];if(n?.nodeType==="parent")throw new B("Somehow found parent node in leaf position");let r=p(Yr)({nodeType:"leaf",leafIndex:Ee(t),leafNode:n?.leaf});return await a.digest(r)}else{let n=e[t];if(n?.nodeType==="leaf")throw new B("Somehow found leaf node in parent position");let r=await Ya(e,Mt(t),a),i=await Ya(e,It(t),a),o={nodeType:"parent",parentNode:n?.parent,leftHash:r,rightHash:i};return await a.digest(p(Jr)(o))}}function lm(e,t){for(let a of e)if((t[a]??0)!==1)return!1;return!0}async function dm(e,t){let a=e.reduce((r,i,o)=>i!==void 0&&i.nodeType==="parent"?[...r,o]:r,[]);if(a.length===0)return!0;let n=await um(e,t);return lm(a,n)}function um(e,t){return e.reduce(async(a,n,r)=>{let i=r;if(!Le(i)||n===void 0)return a;let o={...await a},s=ve(Z(e.length));for(;i!==s;){let c=e[i];if(c===void 0)continue;let d=Vr(e,i),l=new Set(e[d]?.parent.unmergedLeaves),u=aa(e,(i<d?Mt:It)(d)).filter(k=>!l.has(k/2));if(u.length!==1||u[0]!==i)break;let[h,f]=await na(e,i,t);if(f===void 0)throw new B("Reached root before completing parent hash coeverage");let g=hm(c);if(g!==void 0&&ce(h,g)){let k=(o[f]??0)+1;o={...o,[f]:k}}else break;i=f}return o},Promise.resolve({}))}function hm(e){if(e.nodeType==="parent")return e.parent.parentHash;if(e.leaf.leafNodeSource==="commit")return e.leaf.parentHash}async function na(e,t,a){let n=ve(Z(e.length));if(t===n)return[new Uint8Array,void 0];let r=Vr(e,t),i=e[r];if(r===n&&i===void 0)return[new Uint8Array,r];let o=t<r?It(r):Mt(r);if(i===void 0||i.nodeType==="leaf")throw new B("Expected non-blank parent Node");let s=nm(e,i.parent.unmergedLeaves),c=await Ya(s,o,a),d={encryptionKey:i.parent.hpkePublicKey,parentHash:i.parent.parentHash,originalSiblingTreeHash:c};return[await a.digest(p(zl)(d)),r]}async function gm(e,t,a,n,r,i=[]){let o=e[K(t)];if(o===void 0||o.nodeType==="parent")throw new B("Expected non-blank leaf node");let s=r.rng.randomBytes(r.kdf.size),c=await J(s,"node",r.kdf),d=await r.hpke.deriveKeyPair(c),l=Xr(t,e),u=e.slice();$l(u,t);let[h,f]=await ym(l,s,t,u,r,new Set(i)),g=await wm(l,f,r),k=await na(g,K(t),r.hash),v={leafNodeSource:"commit",hpkePublicKey:await r.hpke.exportPublicKey(d.publicKey),extensions:o.leaf.extensions,capabilities:o.leaf.capabilities,credential:o.leaf.credential,signaturePublicKey:o.leaf.signaturePublicKey,parentHash:k[0],groupId:a.groupId,leafIndex:t},w=await mg(v,n,r.signature);g[K(t)]={nodeType:"leaf",leaf:w};let x=await ut(g,r.hash),C={...a,treeHash:x,epoch:a.epoch+1n},M=h.slice(0,h.length-1).reverse(),L=await Promise.all(M.map(mm(e,g,C,r)));return[g,{leafNode:w,nodes:L},M,d.privateKey]}function mm(e,t,a,n){return async r=>({hpkePublicKey:Ws(t[r.nodeIndex]),encryptedPathSecret:await Promise.all(r.sendTo.map(async s=>{let{ct:c,enc:d}=await Sl(await n.hpke.importPublicKey(Ws(e[s])),"UpdatePathNode",p(Ke)(a),r.secret,n.hpke);return{ciphertext:c,kemOutput:d}}))})}async function wm(e,t,a){for(let n=e.length-1;n>=0;n--){let{nodeIndex:r}=e[n],i=await na(t,r,a.hash),o=t[r];if(o===void 0||o.nodeType==="leaf")throw new B("Expected non-blank parent node");let s={nodeType:"parent",parent:{...o.parent,parentHash:i[0]}};t[r]=s}return t}async function ym(e,t,a,n,r,i=new Set){return await e.reduce(async(o,{nodeIndex:s,resolution:c})=>{let[d,l]=await o,u=d[0],h=await J(u.secret,"path",r.kdf),f=await J(h,"node",r.kdf),{publicKey:g}=await r.hpke.deriveKeyPair(f);l[s]={nodeType:"parent",parent:{hpkePublicKey:await r.hpke.exportPublicKey(g),parentHash:new Uint8Array,unmergedLeaves:[]}};let k=i.size===0?c:c.filter(v=>!i.has(v));return[[{nodeIndex:s,secret:h,sendTo:k},...d],l]},Promise.resolve([[{secret:t,nodeIndex:K(a),sendTo:[]}],n]))}function $l(e,t){for(let a of Ge(K(t),Z(e.length)))e[a]=void 0}async function Xs(e,t,a,n,r=!1){if(!r){let l=e[K(t)];if(l===void 0||l.nodeType==="parent")throw new B("Leaf node not defined or is parent");if(ce(l.leaf.hpkePublicKey,a.leafNode.hpkePublicKey))throw new E("Public key in the LeafNode is the same as the committer's current leaf node")}if(a.nodes.some(l=>e.some(u=>u?.nodeType==="parent"?ce(u.parent.hpkePublicKey,l.hpkePublicKey):!1)))throw new E("Public keys in the UpdatePath may not appear in a node of the new ratchet tree");let o=e.slice();o[K(t)]={nodeType:"leaf",leaf:a.leafNode};let s=am(t,e).reverse();$l(o,t);let c=a.nodes.slice().reverse();if(c.length!==s.length)throw new E("Invalid length of UpdatePath");for(let[l,u]of s.entries()){let h=await na(o,u,n);o[u]={nodeType:"parent",parent:{hpkePublicKey:c[l].hpkePublicKey,unmergedLeaves:[],parentHash:h[0]}}}let d=await na(o,K(t),n);if(!ce(d[0],a.leafNode.parentHash))throw new E("Parent hash did not match the UpdatePath");return o}function Fl(e,t,a){let n=Xr(a,e);for(let{nodeIndex:r}of n)if(Rl(K(t),r,e.length))return r;throw new E("Could not find common ancestor")}function bm(e,t,a,n){let r=Xr(a,e);for(let[i,{nodeIndex:o,resolution:s}]of r.entries())if(Rl(K(t),o,e.length))return{nodeIndex:o,resolution:s,updateNode:n.nodes[i]};throw new E("Could not find common ancestor")}function Ql(e){return e.senderType==="member"?e.leafIndex:void 0}function td(e,t){return t.length<e.kdf.size?t:t.subarray(0,e.kdf.size)}async function ad(e,t,a){let n=td(e,a),r=e.hpke.keyLength;return await _e(t,"key",n,r,e.kdf)}async function nd(e,t,a){let n=td(e,a),r=e.hpke.nonceLength;return await _e(t,"nonce",n,r,e.kdf)}function ai(e,t,a){return{protocolVersion:a.version,wireformat:t,content:e,senderType:e.sender.senderType,context:a}}function dd(e){switch(e){case"commit":return P([S,ld],(t,a)=>({signature:t,...a}));case"application":case"proposal":return N(S,t=>({signature:t,contentType:e}))}}async function ud(e,t,a,n,r,i){return oa(e,"FramedContentTBS",p(sn)(ai(a,t,r)),n.signature,i)}function hd(e,t,a){return ia(e,"FramedContentTBS",p(sn)(t),a)}async function Im(e,t,a){let n=await hd(e,t,a.signature);return{contentType:t.content.contentType,signature:n}}function pd(e,t,a){return a.mac(e,t)}function Cm(e,t,a,n){return n.verifyMac(e,t,a)}async function Nm(e,t,a,n,r,i,o){let s={protocolVersion:e.version,wireformat:t,content:{contentType:"commit",commit:a,groupId:e.groupId,epoch:e.epoch,sender:n,authenticatedData:r},senderType:"member",context:e},c=await hd(i,s,o);return{framedContent:s.content,signature:c}}function Rm(e,t,a){return a.mac(e,p(ri)(t))}function Lm(e,t,a,n){return n.verifyMac(e,a,p(ri)(t))}function Km(e,t){return Ic("MLS 1.0 Proposal Reference",p(fd)(e),t)}function Um(e){let t=e.extensions.find(a=>a.extensionType==="ratchet_tree");if(t!==void 0){let a=Fr(t.extensionData,0);if(a===void 0)throw new se("Could not decode RatchetTree");return a[0]}}async function jm(e,t,a){let n=await ia(t,"GroupInfoTBS",p(cn)(e),a);return{...e,signature:n}}function Dm(e,t,a){return oa(t,"GroupInfoTBS",p(cn)(e),e.signature,a)}async function qm(e,t,a,n){let r=await Al(e.groupContext,t,n.kdf,a),i=await J(r,"confirm",n.kdf);return n.hash.verifyMac(i,e.confirmationTag,e.groupContext.confirmedTranscriptHash)}async function md(e,t,a){return J(await a.extract(e,t),"welcome",a)}async function wd(e,t,a,n){let r=await Al(a,e,n,t),i=await J(r,"encryption",n);return[await yd(r,n),i]}async function yd(e,t){let a=await J(e,"init",t),n=await J(e,"sender data",t),r=await J(e,"exporter",t),i=await J(e,"external",t),o=await J(e,"confirm",t),s=await J(e,"membership",t),c=await J(e,"resumption",t),d=await J(e,"authentication",t);return{initSecret:a,senderDataSecret:n,exporterSecret:r,externalSecret:i,confirmationKey:o,membershipKey:s,resumptionPsk:c,epochAuthenticator:d}}async function bd(e,t,a,n,r){let i=await Xg(a,e,t,r),o=await md(i,n,r),[s,c]=await wd(i,n,a,r);return{welcomeSecret:o,joinerSecret:i,encryptionSecret:c,keySchedule:s}}function Gm(e){let t=new Array(e.length*2);for(let a of e){t.push(a.application.secret),t.push(a.handshake.secret);for(let n of Object.values(a.application.unusedGenerations))t.push(n);for(let n of Object.values(a.handshake.unusedGenerations))t.push(n)}return t}function Bm(e,t,a){let n=new Array(Il(e)),r=ve(e);return n[r]=t,mr(n,r,a)}async function ln(e,t,a){let n=await Bm(e,t,a);return await Promise.all(n.map(async r=>{let i=await Js(r,"application",a);return{handshake:await Js(r,"handshake",a),application:i}}))}async function mr(e,t,a){if(Le(t))return e;let n=Mt(t),r=It(t),i=e[t];if(i===void 0)throw new B("Bad node index for secret tree");let o=await _e(i,"tree",new TextEncoder().encode("left"),a.size,a),s=await _e(i,"tree",new TextEncoder().encode("right"),a.size,a);return e[n]=o,e[r]=s,mr(await mr(e,n,a),r,a)}async function $m(e,t,a){return await an(e,"nonce",t,a.hpke.nonceLength,a.kdf)}async function Fm(e,t,a){return await an(e,"key",t,a.hpke.keyLength,a.kdf)}async function Wm(e,t,a,n){let r=t-e.generation;if(r>a.maximumForwardRatchetSteps)throw new E("Desired generation too far in the future");let i=[],o={...e};for(let s=0;s<r;s++){let c=await an(o.secret,"secret",o.generation,n.size,n),[d,l]=Xm(o,a.retainKeysForGenerations);i.push(...l),o={secret:c,generation:o.generation+1,unusedGenerations:d}}return[o,i]}function Xm(e,t){let a={...e.unusedGenerations,[e.generation]:e.secret};return Object.keys(a).length>=t?Vm(a,t):[a,[]]}function Vm(e,t){let a=Object.keys(e).map(Number).sort((o,s)=>o-s),n=a.length-t,r=new Array,i={};for(let[o,s]of a.entries()){let c=e[s];o<n?r.push(c):i[s]=c}return[i,r]}async function Ym(e,t,a,n){let r=await $m(e,t,n);if(r.length>=4&&a.length>=4)for(let i=0;i<4;i++)r[i]^=a[i];else throw new E("Reuse guard or nonce incorrect length");return r}async function Jm(e,t,a,n,r){let i=K(t.leafIndex),o=e[i];if(o===void 0)throw new B("Bad node index for secret tree");let s=wr(o,a);if(s.generation>t.generation){let l=s.unusedGenerations[t.generation];if(l!==void 0){let{[t.generation]:u,...h}=s.unusedGenerations,f={...s,unusedGenerations:h};return await kd(o,i,l,t.generation,t.reuseGuard,e,a,[],r,f)}throw new E("Desired gen in the past")}let[c,d]=await Wm(wr(o,a),t.generation,n,r.kdf);return vd(o,i,c,t.reuseGuard,e,a,d,r)}async function Qm(e,t,a,n){let r=e[t];if(r===void 0)throw new B("Bad node index for secret tree");let i=wr(r,a),o=n.rng.randomBytes(4);return vd(r,t,i,o,e,a,[],n)}async function vd(e,t,a,n,r,i,o,s){let c=await an(a.secret,"secret",a.generation,s.kdf.size,s.kdf),d={...a,secret:c,generation:a.generation+1};return await kd(e,t,a.secret,a.generation,n,r,i,o,s,d)}async function kd(e,t,a,n,r,i,o,s,c,d){let{nonce:l,key:u}=await Zm(a,n,r,c),h=o==="application"?{...e,application:d}:{...e,handshake:d},f=i.slice();return f[t]=h,{generation:n,reuseGuard:r,nonce:l,key:u,newTree:f,consumed:[...s,a,u]}}async function Zm(e,t,a,n){let r=await Fm(e,t,n);return{nonce:await Ym(e,t,a,n),key:r}}function wr(e,t){switch(t){case"application":return e.application;case"proposal":return e.handshake;case"commit":return e.handshake}}async function Js(e,t,a){return{secret:await _e(e,t,new Uint8Array,a.size,a),generation:0,unusedGenerations:{}}}function ew(e,t,a){let[n,r]=Ed(t),i=new ArrayBuffer(e.byteLength+n),o=new Uint8Array(i);return o.set(e,0),r(e.byteLength,i),a.digest(o)}function tw(e,t,a){let[n,r]=b(t),i=new ArrayBuffer(e.byteLength+n),o=new Uint8Array(i);return o.set(e,0),r(e.byteLength,i),a.digest(o)}function Td(e,t){return _e(e,"nonce",new Uint8Array,t.hpke.nonceLength,t.kdf)}function Pd(e,t){return _e(e,"key",new Uint8Array,t.hpke.keyLength,t.kdf)}async function iw(e,t,a){let n=await Pd(t,a),r=await Td(t,a);return await a.hpke.encryptAead(n,r,void 0,p(ii)(e))}async function ow(e,t,a,n){let r=await md(t,a,n.kdf),i=await Pd(r,n),o=await Td(r,n),s=await n.hpke.decryptAead(i,o,void 0,e.encryptedGroupInfo);return gd(s,0)?.[0]}function sw(e,t,a,n){return Sl(e,"Welcome",t,p(Sd)(a),n)}async function cw(e,t,a,n){let r=a.secrets.find(o=>ce(o.newMember,t));if(r===void 0)throw new E("No matching secret found");let i=await xl(e,"Welcome",a.encryptedGroupInfo,r.encryptedGroupSecrets.kemOutput,r.encryptedGroupSecrets.ciphertext,n);return aw(i,0)?.[0]}function lw(e){return e.reduce((t,a)=>({...t,[a.nodeIndex]:a.secret}),{})}async function dw(e,t,a,n){let r=ve(Z(e.length)),o=(await li(e,t,a,n))[r];if(o===void 0)throw new B("Could not find secret for root");return J(o,"path",n)}async function li(e,t,a,n){let r=ve(Z(e.length)),i=t,o={[t]:a};for(;i!=r;){let s=Vr(e,i),c=e[s]?await J(o[i],"path",n):o[i];o[s]=c,i=s}return o}function di(e,t){return{...e,privateKeys:{...e.privateKeys,...t.privateKeys}}}function hw(e,t){return{...e,privateKeys:{...e.privateKeys,[K(e.leafIndex)]:t}}}async function ui(e,t,a){let n=await Promise.all(Object.entries(e).map(async([i,o])=>{let s=await J(o,"node",a.kdf),{privateKey:c}=await a.hpke.deriveKeyPair(s);return[Number(i),await a.hpke.exportPrivateKey(c)]})),r=Object.fromEntries(n);return{leafIndex:t,privateKeys:r}}function mw(e,t,a,n){let r=Ie(e);return{...t,[r]:{proposal:a,senderLeafIndex:n}}}async function yr(e,t,a,n){return e.reduce(async(r,i,o)=>{let[s,c]=await r,d=t.findPsk(i);if(d===void 0)throw new E("Could not find pskId referenced in proposal");return[await Ig(s,i,d,o,e.length,a),[...c,i]]},Promise.resolve([n,[]]))}function ww(e,t,a){let n=new Map(e);return n.set(t,a),n}function kw(e,t){return t.kind==="alwaysPad"?t.paddingLength:e>=t.padUntilLength?0:t.padUntilLength-e}function Lw(e){if(Object.keys(e.unappliedProposals).length!==0)throw new Ye("Cannot send application message with unapplied proposals");Ud(e)}function Ud(e){if(e.groupActiveState.kind==="suspendedPendingReinit")throw new Ye("Cannot send messages while Group is suspended pending reinit");if(e.groupActiveState.kind==="removedFromGroup")throw new Ye("Cannot send messages after being removed from group")}function jd(e){return e.reduce((t,{proposal:a})=>[...t,...a.groupContextExtensions.extensions],[])}async function Ow(e,t,a,n,r,i){if(e.update.some(v=>v.senderLeafIndex!==void 0&&v.senderLeafIndex===t))return new E("Commit cannot contain an update proposal sent by committer");if(e.remove.some(v=>v.proposal.remove.removed===t))return new E("Commit cannot contain a remove proposal removing committer");if(e.update.some(({senderLeafIndex:v},w)=>e.update.some(({senderLeafIndex:x},C)=>v===x&&w!==C)||e.remove.some(x=>x.proposal.remove.removed===v))||e.remove.some((v,w)=>e.remove.some((x,C)=>x.proposal.remove.removed===v.proposal.remove.removed&&w!==C)||e.update.some(({senderLeafIndex:x})=>v.proposal.remove.removed===x)))return new E("Commit cannot contain multiple update and/or remove proposals that apply to the same leaf");if(e.add.some(({proposal:v},w)=>e.add.some(({proposal:x},C)=>n.compareKeyPackages(v.add.keyPackage,x.add.keyPackage)&&w!==C)))return new E("Commit cannot contain multiple Add proposals that contain KeyPackages that represent the same client");if(e.add.some(({proposal:v})=>i.some((w,x)=>w!==void 0&&w.nodeType==="leaf"&&n.compareKeyPackageToLeafNode(v.add.keyPackage,w.leaf)&&e.remove.every(C=>C.proposal.remove.removed!==Ee(x)))))return new E("Commit cannot contain an Add proposal for someone already in the group");if(!e.add.every(({proposal:v})=>Ir(a.extensions,v.add.keyPackage.leafNode.capabilities)))return new E("Added leaf node that doesn't support extension in GroupContext");if(e.psk.some((v,w)=>e.psk.some((x,C)=>ce(p(vt)(v.proposal.psk.preSharedKeyId),p(vt)(x.proposal.psk.preSharedKeyId))&&w!==C)))return new E("Commit cannot contain PreSharedKey proposals that reference the same PreSharedKeyID");if(e.group_context_extensions.length>1)return new E("Commit cannot contain multiple GroupContextExtensions proposals");let g=jd(e.group_context_extensions),k=g.find(v=>v.extensionType==="required_capabilities");if(k!==void 0){let v=Cd(k.extensionData,0);if(v===void 0)return new se("Could not decode required_capabilities");if(!i.filter(C=>C!==void 0&&C.nodeType==="leaf").every(C=>br(v[0],C.leaf.capabilities)))return new E("Not all members support required capabilities");if(!e.add.every(C=>br(v[0],C.proposal.add.keyPackage.leafNode.capabilities)))return new E("Commit contains add proposals of member without required capabilities")}return await Dd(g,r)}async function Dd(e,t){let a=e.filter(n=>n.extensionType==="external_senders");for(let n of a){let r=Ld(n.extensionData,0);if(r===void 0)return new se("Could not decode external_senders");if(!await t.validateCredential(r[0].credential,r[0].signaturePublicKey))return new E("Could not validate external credential")}}function br(e,t){return e.credentialTypes.every(a=>t.credentials.includes(a))&&e.extensionTypes.every(a=>t.extensions.includes(a))&&e.proposalTypes.every(a=>t.proposals.includes(a))}async function Uw(e,t,a,n,r,i){let o=new Set,s=new Set,c=new Set;if(e.length>=2048)return new E("too wide");for(let[l,u]of e.entries()){let h=l;if(u?.nodeType==="leaf"){if(!Le(h))return new E("Received Ratchet Tree is not structurally sound");let f=Ie(u.leaf.hpkePublicKey);if(o.has(f))return new E("hpke keys not unique");o.add(f);let g=Ie(u.leaf.signaturePublicKey);if(s.has(g))return new E("signature keys not unique");s.add(g),c.add(u.leaf.credential.credentialType);let k=u.leaf.leafNodeSource==="key_package"?await zd(u.leaf,t,!1,a,n,i.signature):await pi(u.leaf,Ee(h),t,n,i.signature);if(k!==void 0)return k}else if(u?.nodeType==="parent"){if(Le(h))return new E("Received Ratchet Tree is not structurally sound");let f=Ie(u.parent.hpkePublicKey);if(o.has(f))return new E("hpke keys not unique");if(o.add(f),u.parent.unmergedLeaves.some((g,k,v)=>g<=v[k-1]))return new E("unsorted");for(let g of u.parent.unmergedLeaves){let k=g,v=Ge(K(k),Z(e.length)),w=K(k);if(e[w]?.nodeType!=="leaf"||!v.includes(l))return new E("Unmerged leaf did not represent a non-blank descendant leaf node");for(let x of v.slice(0,v.indexOf(l))){let C=e[x];if(C!==void 0){if(C.nodeType!=="parent")return new B("Expected parent node");if(!C.parent.unmergedLeaves.includes(g))return new E("non-blank intermediate node must list leaf node in its unmerged_leaves")}}}}}for(let l of e)if(l?.nodeType==="leaf"){for(let u of c)if(!l.leaf.capabilities.credentials.includes(u))return new E("LeafNode has credential that is not supported by member of the group")}if(!await dm(e,i.hash))return new Ne("Unable to verify parent hash");if(!ce(r,await ut(e,i.hash)))return new E("Unable to verify tree hash")}async function pi(e,t,a,n,r){if(!await yg(e,a.groupId,t,r))return new Ne("Could not verify leaf node signature");let o=await qd(e,a,n);if(o!==void 0)return o}function Ae(e){if(e!==void 0)throw e}async function qd(e,t,a){if(!e.capabilities.credentials.includes("basic"))return new E("not basic");if(!await a.validateCredential(e.credential,e.signaturePublicKey))return new E("Could not validate credential");let r=t.extensions.find(o=>o.extensionType==="required_capabilities");if(r!==void 0){let o=Cd(r.extensionData,0);if(o===void 0)return new se("Could not decode required_capabilities");if(!br(o[0],e.capabilities))return new E("LeafNode does not support required capabilities")}if(!Ir(e.extensions,e.capabilities))return new E("LeafNode contains extension not listed in capabilities")}async function zd(e,t,a,n,r,i){if(!await bg(e,i))return new Ne("Could not verify leaf node signature");if((a||n.validateLifetimeOnReceive)&&e.leafNodeSource==="key_package"){let c=BigInt(Math.floor(Date.now()/1e3));if(e.lifetime.notBefore>c||e.lifetime.notAfter<c)return new E("Current time not within Lifetime")}let s=await qd(e,t,r);if(s!==void 0)return s}async function fi(e,t,a){let n=new Set,r=new Set;for(let[i,o]of e.entries())if(o?.nodeType==="leaf"){if(!o.leaf.capabilities.credentials.includes(t.credential.credentialType))return new E("LeafNode has credential that is not supported by member of the group");let s=Ie(o.leaf.hpkePublicKey);if(n.has(s))return new E("hpke keys not unique");n.add(s);let c=Ie(o.leaf.signaturePublicKey);if(r.has(c)&&a!==Ee(i))return new E("signature keys not unique");r.add(c)}else if(o?.nodeType==="parent"){let s=Ie(o.parent.hpkePublicKey);if(n.has(s))return new E("hpke keys not unique");n.add(s)}}async function jw(e,t,a,n,r,i,o){if(e.cipherSuite!==t.cipherSuite)return new E("Invalid CipherSuite");if(e.version!==t.version)return new E("Invalid mls version");let s=await fi(a,e.leafNode);if(s!==void 0)return s;let c=await zd(e.leafNode,t,n,r,i,o);if(c!==void 0)return c;if(!await kg(e,o))return new Ne("Invalid keypackage signature");if(ce(e.initKey,e.leafNode.hpkePublicKey))return new E("Cannot have identicial init and encryption keys")}function Dw(e,t,a){if(e.length!==1)return new E("Reinit proposal needs to be commited by itself");if(Va[t.version]<Va[a.version])return new E("A ReInit proposal cannot use a version less than the version for the current group")}function qw(e){if(e.external_init.length>1)return new E("Cannot contain more than one external_init proposal");if(e.remove.length>1)return new E("Cannot contain more than one remove proposal");if(e.add.length>0||e.group_context_extensions.length>0||e.reinit.length>0||e.update.length>0)return new E("Invalid proposals")}function zw(e,t){if(t[K(e.removed)]===void 0)return new E("Tried to remove empty leaf node")}async function Hd(e,t,a,n,r,i){let o=t.reduce((l,u)=>{if(u.proposalOrRefType==="proposal")return[...l,{proposal:u.proposal,senderLeafIndex:a}];let h=e.unappliedProposals[Ie(u.reference)];if(h===void 0)throw new E("Could not find proposal with supplied reference");return[...l,h]},[]),s=o.reduce((l,u)=>{if(typeof u.proposal.proposalType=="number")return l;let h=l[u.proposal.proposalType]??[];return{...l,[u.proposal.proposalType]:[...h,u]}},Kw),c=new Uint8Array(i.kdf.size);if(s.external_init.length>0){Ae(qw(s));let l=s.remove.reduce((w,{proposal:x})=>jl(w,x.remove.removed),e.ratchetTree),u=new Uint8Array(i.kdf.size),[h,f]=await yr(s.psk.map(w=>w.proposal.psk.preSharedKeyId),n,i,u),g=s.external_init.at(0),k=await i.hpke.deriveKeyPair(e.keySchedule.externalSecret),v=await Fw(await i.hpke.exportPrivateKey(k.privateKey),g.proposal.externalInit.kemOutput,i);return{needsUpdatePath:!0,tree:l,pskSecret:h,pskIds:f,additionalResult:{kind:"externalCommit",externalInitSecret:v,newMemberLeafIndex:Ee(Zg(l))},selfRemoved:!1,allProposals:o}}else{if(s.reinit.length>0){let w=s.reinit.at(0).proposal.reinit;return Ae(Dw(o,w,e.groupContext)),{tree:e.ratchetTree,pskSecret:c,pskIds:[],needsUpdatePath:!1,additionalResult:{kind:"reinit",reinit:w},selfRemoved:!1,allProposals:o}}Ae(await Ow(s,a,e.groupContext,e.clientConfig.keyPackageEqualityConfig,e.clientConfig.authService,e.ratchetTree));let l=jd(s.group_context_extensions),[u,h]=await Ww(e.ratchetTree,s,e.groupContext,r,e.clientConfig.authService,e.clientConfig.lifetimeConfig,i.signature),[f,g]=await yr(s.psk.map(w=>w.proposal.psk.preSharedKeyId),n,i,c),k=u[K(e.privatePath.leafIndex)]===void 0,v=o.length===0||Object.values(s.update).length>0||Object.values(s.remove).length>0;return{tree:u,pskSecret:f,additionalResult:{kind:"memberCommit",addedLeafNodes:h,extensions:l},pskIds:g,needsUpdatePath:v,selfRemoved:k,allProposals:o}}}function Hw(e,t){return{findPsk(a){if(a.psktype==="external")return t[Ie(a.pskId)];if(e!==void 0&&ce(a.pskGroupId,e.groupContext.groupId))return a.pskEpoch===e.groupContext.epoch?e.keySchedule.resumptionPsk:e.historicalReceiverData.get(a.pskEpoch)?.resumptionPsk}}}async function Gd(e,t,a,n,r,i,o){let s=await tw(e.confirmedTranscriptHash,i,o),c=await ew(s,{wireformat:t,content:a,signature:n},o);return{...e,epoch:e.epoch+1n,treeHash:r,confirmedTranscriptHash:c}}async function Gw(e,t,a,n,r,i,o,s=hi){return(await Bw(e,t,a,n,r,i,o,s))[0]}async function Bw(e,t,a,n,r,i,o,s=hi){let c=await Ur(t,r.hash),d=await r.hpke.importPrivateKey(a.initPrivateKey),l=await cw(d,c,e,r.hpke);if(l===void 0)throw new se("Could not decode group secrets");let u=new Uint8Array(r.kdf.size),[h,f]=await yr(l.psks,n,r,u),g=await ow(e,l.joinerSecret,h,r);if(g===void 0)throw new se("Could not decode group info");let k=f.find(Lt=>Lt.psktype==="resumption");if(k!==void 0){if(o===void 0)throw new E("No prior state passed for resumption");if(k.pskEpoch!==o.groupContext.epoch)throw new E("Epoch mismatch");if(!ce(k.pskGroupId,o.groupContext.groupId))throw new E("old groupId mismatch");if(g.groupContext.epoch!==1n)throw new E("Resumption must be started at epoch 1");if(k.usage==="reinit"){if(o.groupActiveState.kind!=="suspendedPendingReinit")throw new E("Found reinit psk but no old suspended clientState");if(!ce(o.groupActiveState.reinit.groupId,g.groupContext.groupId))throw new E("new groupId mismatch");if(o.groupActiveState.reinit.version!==g.groupContext.version)throw new E("Version mismatch");if(o.groupActiveState.reinit.cipherSuite!==g.groupContext.cipherSuite)throw new E("Ciphersuite mismatch");if(!tg(o.groupActiveState.reinit.extensions,g.groupContext.extensions))throw new E("Extensions mismatch")}}if(!Ir(g.groupContext.extensions,t.leafNode.capabilities))throw new Ye("client does not support every extension in the GroupContext");let w=Um(g)??i;if(w===void 0)throw new Ye("No RatchetTree passed and no ratchet_tree extension");let x=w[K(g.signer)];if(x===void 0)throw new E("Could not find signer leafNode");if(x.nodeType==="parent")throw new E("Expected non blank leaf node");if(!await s.authService.validateCredential(x.leaf.credential,x.leaf.signaturePublicKey))throw new E("Could not validate credential");if(!await Dm(g,x.leaf.signaturePublicKey,r.signature))throw new Ne("Could not verify groupInfo signature");if(g.groupContext.cipherSuite!==t.cipherSuite)throw new E("cipher suite in the GroupInfo does not match the cipher_suite in the KeyPackage");Ae(await Uw(w,g.groupContext,s.lifetimeConfig,s.authService,g.groupContext.treeHash,r));let L=im(w,t.leafNode);if(L===void 0)throw new E("Could not find own leaf when processing welcome");let Y={leafIndex:L,privateKeys:{[K(L)]:a.hpkePrivateKey}},de=Fl(w,L,g.signer),we=l.pathSecret===void 0?Y:di(await ui(await li(w,de,l.pathSecret,r.kdf),L,r),Y),[Nt,fa]=await wd(l.joinerSecret,h,g.groupContext,r.kdf);if(!await qm(g,l.joinerSecret,h,r))throw new Ne("Could not verify confirmation tag");let $e=await ln(Z(w.length),fa,r.kdf);return qe(fa),qe(l.joinerSecret),[{groupContext:g.groupContext,ratchetTree:w,privatePath:we,signaturePrivateKey:a.signaturePrivateKey,confirmationTag:g.confirmationTag,signer:g.signer,unappliedProposals:{},keySchedule:Nt,secretTree:$e,historicalReceiverData:new Map,groupActiveState:{kind:"active"},clientConfig:s},g.extensions]}async function $w(e,t,a,n,r,i=hi){let o=[{nodeType:"leaf",leaf:t.leafNode}],s={leafIndex:0,privateKeys:{0:a.hpkePrivateKey}},c=new Uint8Array,d={version:"mls10",cipherSuite:r.name,epoch:0n,treeHash:await ut(o,r.hash),groupId:e,extensions:n,confirmedTranscriptHash:c};Ae(await Dd(n,i.authService));let l=r.rng.randomBytes(r.kdf.size),u=await yd(l,r.kdf),h=await pd(u.confirmationKey,c,r.hash),f=await J(l,"encryption",r.kdf),g=await ln(1,f,r.kdf);return qe(l),{ratchetTree:o,keySchedule:u,secretTree:g,privatePath:s,signaturePrivateKey:a.signaturePrivateKey,unappliedProposals:{},historicalReceiverData:new Map,groupContext:d,confirmationTag:h,groupActiveState:{kind:"active"},clientConfig:i}}async function Fw(e,t,a){return a.hpke.importSecret(await a.hpke.importPrivateKey(e),new TextEncoder().encode("MLS 1.0 external init secret"),t,a.kdf.size,new Uint8Array)}async function Ww(e,t,a,n,r,i,o){let s=await t.update.reduce(async(u,{senderLeafIndex:h,proposal:f})=>{if(h===void 0)throw new B("No sender index found for update proposal");return Ae(await pi(f.update.leafNode,h,a,r,o)),Ae(await fi(e,f.update.leafNode,h)),tm(await u,f.update.leafNode,h)},Promise.resolve(e)),c=t.remove.reduce((u,{proposal:h})=>(Ae(zw(h.remove,e)),jl(u,h.remove.removed)),s),[d,l]=await t.add.reduce(async(u,{proposal:h})=>{await u,Ae(await jw(h.add.keyPackage,a,e,n,i,r,o));let[f,g]=await u,[k,v]=Ul(f,h.add.keyPackage.leafNode);return[k,[...g,[Ee(v),h.add.keyPackage]]]},Promise.resolve([c,[]]));return[d,l]}async function Xw(e,t,a,n){let r=await Km(t,n);return{...e,unappliedProposals:mw(r,e.unappliedProposals,a,Ql(t.content.sender))}}function Bd(e){let t=ww(e.historicalReceiverData,e.groupContext.epoch,{secretTree:e.secretTree,ratchetTree:e.ratchetTree,senderDataSecret:e.keySchedule.senderDataSecret,groupContext:e.groupContext,resumptionPsk:e.keySchedule.resumptionPsk});return[...t.keys()].length>=e.clientConfig.keyRetentionConfig.retainKeysForEpochs?Vw(t,e.clientConfig.keyRetentionConfig.retainKeysForEpochs):[t,[]]}function Vw(e,t){let a=[...e.keys()].sort((o,s)=>o<s?-1:1),n=a.length-t,r=new Array,i=new Map;for(let[o,s]of a.entries()){let c=e.get(s);o<n?r.push(...Gm(c.secretTree)):i.set(s,c)}return[new Map(a.slice(-t).map(o=>[o,e.get(o)])),[]]}function Jw(e){switch(e){case"application":return sr(P([S,S],(t,a)=>({contentType:e,applicationData:t,auth:{contentType:e,signature:a}})));case"proposal":return sr(P([nn,S],(t,a)=>({contentType:e,proposal:t,auth:{contentType:e,signature:a}})));case"commit":return sr(P([Wl,S,ld],(t,a,n)=>({contentType:e,commit:t,auth:{...n,signature:a,contentType:e}})))}}function Qw(e){return t=>{switch(t.contentType){case"application":return or(_([b,dt],a=>[a.applicationData,a.auth]),e)(t);case"proposal":return or(_([da,dt],a=>[a.proposal,a.auth]),e)(t);case"commit":return or(_([Zr,dt],a=>[a.commit,a.auth]),e)(t)}}}function Zw(e){return p(Qw(e))}async function ey(e,t,a){let n=await ad(a,t,e.ciphertext),r=await nd(a,t,e.ciphertext),i={groupId:e.groupId,epoch:e.epoch,contentType:e.contentType},o=await a.hpke.decryptAead(n,r,p(ti)(i),e.encryptedSenderData);return Em(o,0)?.[0]}async function ty(e,t,a,n,r){let i=await ad(r,e,n),o=await nd(r,e,n);return await r.hpke.encryptAead(i,o,p(ti)(a),p(ed)(t))}function ay(e,t,a){return{wireformat:"mls_private_message",content:{groupId:t.groupId,epoch:t.epoch,sender:{senderType:"member",leafIndex:a},authenticatedData:t.authenticatedData,...e},auth:e.auth}}function or(e,t){return a=>{let[n,r]=e(a);return[n+kw(n,t),(o,s)=>{r(o,s)}]}}function sr(e){return(t,a)=>{let n=e(t,a);if(n===void 0)return;let[r,i]=n;if(t.subarray(a+i,t.length).every(c=>c===0))return[r,t.length]}}async function ny(e,t,a,n,r,i,o,s,c){let d={protocolVersion:r.version,wireformat:"mls_private_message",content:{contentType:"application",applicationData:a,groupId:r.groupId,epoch:r.epoch,sender:{senderType:"member",leafIndex:o},authenticatedData:n},senderType:"member",context:r},l=await Im(e,d,c),u={...d.content,auth:l},h=await Fd(t,n,r,i,u,o,s,c);return{newSecretTree:h.tree,privateMessage:h.privateMessage,consumed:h.consumed}}async function Fd(e,t,a,n,r,i,o,s){if(n[K(i)]===void 0)throw new B("Bad node index for secret tree");let{newTree:d,generation:l,reuseGuard:u,nonce:h,key:f,consumed:g}=await Qm(n,K(i),r.contentType,s),k={groupId:a.groupId,epoch:a.epoch,contentType:r.contentType,authenticatedData:t},v=await s.hpke.encryptAead(f,h,p(gi)(k),Zw(o)(r)),w={leafIndex:i,generation:l,reuseGuard:u},x={groupId:a.groupId,epoch:a.epoch,contentType:r.contentType},C=await ty(e,w,x,v,s);return{privateMessage:{groupId:a.groupId,epoch:a.epoch,encryptedSenderData:C,contentType:r.contentType,authenticatedData:t,ciphertext:v},tree:d,consumed:g}}async function ry(e,t,a,n,r,i,o,s){let c=await ey(t,e,o);if(c===void 0)throw new se("Could not decode senderdata");iy(c,n);let{key:d,nonce:l,newTree:u,consumed:h}=await Jm(a,c,t.contentType,i,o),f={groupId:t.groupId,epoch:t.epoch,contentType:t.contentType,authenticatedData:t.authenticatedData},g=await o.hpke.decryptAead(d,l,p(gi)(f),t.ciphertext),k=Jw(t.contentType)(g,0)?.[0];if(k===void 0)throw new se("Could not decode PrivateMessageContent");let v=ay(k,t,c.leafIndex),w=s!==void 0?s:ql(n,c.leafIndex);if(!await ud(w,"mls_private_message",v.content,v.auth,r,o.signature))throw new Ne("Signature invalid");return{tree:u,content:v,consumed:h}}function iy(e,t){if(t[K(e.leafIndex)]?.nodeType!=="leaf")return new E("SenderData did not point to a non-blank leaf node")}function oy(e){switch(e){case"member":return N(S,t=>({senderType:e,membershipTag:t}));case"external":case"new_member_proposal":case"new_member_commit":return gr({senderType:e})}}function cy(e,t,a){switch(a.sender.senderType){case"member":return ql(e,a.sender.leafIndex);case"external":{let n=ly(t.extensions,a.sender.senderIndex);if(n===void 0)throw new E("Received external but no external_sender extension");return n.signaturePublicKey}case"new_member_proposal":if(a.contentType!=="proposal")throw new E("Received new_member_proposal but contentType is not proposal");if(a.proposal.proposalType!=="add")throw new E("Received new_member_proposal but proposalType was not add");return a.proposal.add.keyPackage.leafNode.signaturePublicKey;case"new_member_commit":{if(a.contentType!=="commit")throw new E("Received new_member_commit but contentType is not commit");if(a.commit.path===void 0)throw new E("Commit contains no update path");return a.commit.path.leafNode.signaturePublicKey}}}function ly(e,t){let n=e.filter(r=>r.extensionType==="external_senders")[t];if(n!==void 0){let r=Ld(n.extensionData,0);if(r===void 0)throw new se("Could not decode ExternalSender");return r[0]}}async function dy(e,t,a,n){if(a.content.contentType==="application")throw new Ye("Can't make an application message public");if(a.content.sender.senderType=="member"){let r={contentTbs:ai(a.content,"mls_public_message",t),auth:a.auth},i=await Rm(e,r,n.hash);return{content:a.content,auth:a.auth,senderType:"member",membershipTag:i}}return{content:a.content,auth:a.auth,senderType:a.content.sender.senderType}}async function uy(e,t,a,n,r,i){if(n.content.contentType==="application")throw new Ye("Can't make an application message public");if(n.senderType==="member"){let c={contentTbs:ai(n.content,"mls_public_message",t),auth:n.auth};if(!await Lm(e,c,n.membershipTag,r.hash))throw new Ne("Could not verify membership")}let o=i!==void 0?i:cy(a,t,n.content);if(!await ud(o,"mls_public_message",n.content,n.auth,t,r.signature))throw new Ne("Signature invalid");return{wireformat:"mls_public_message",content:n.content,auth:n.auth}}async function hy(e,t){let{state:a,pskIndex:n=Hw(a,{}),cipherSuite:r}=e,{wireAsPublicMessage:i=!1,extraProposals:o=[],ratchetTreeExtension:s=!1,authenticatedData:c=new Uint8Array,groupInfoExtensions:d=[]}=t??{};Ud(a);let l=i?"mls_public_message":"mls_private_message",u=py(a,o),h=await Hd(a,u,a.privatePath.leafIndex,n,!0,r);if(h.additionalResult.kind==="externalCommit")throw new Ye("Cannot create externalCommit as a member");let f=h.additionalResult.kind==="reinit"?h.additionalResult.reinit:void 0,g=h.additionalResult.kind==="memberCommit"?h.additionalResult.addedLeafNodes.map(([ju])=>K(ju)):[],[k,v,w,x]=h.needsUpdatePath?await gm(h.tree,a.privatePath.leafIndex,a.groupContext,a.signaturePrivateKey,r,g):[h.tree,void 0,[],void 0],C=h.additionalResult.kind==="memberCommit"&&h.additionalResult.extensions.length>0?h.additionalResult.extensions:a.groupContext.extensions,M={...a.groupContext,extensions:C},L=di(x!==void 0?hw(a.privatePath,await r.hpke.exportPrivateKey(x)):a.privatePath,await ui(lw(w),a.privatePath.leafIndex,r)),Y=w.at(-1),de=Y===void 0?v?r.rng.randomBytes(r.kdf.size):new Uint8Array(r.kdf.size):await dw(k,Y.nodeIndex,Y.secret,r.kdf),{signature:we,framedContent:Nt}=await Nm(a.groupContext,l,{proposals:u,path:v},{senderType:"member",leafIndex:a.privatePath.leafIndex},c,a.signaturePrivateKey,r.signature),fa=await ut(k,r.hash),Rt=await Gd(M,l,Nt,we,fa,a.confirmationTag,r.hash),$e=await bd(a.keySchedule.initSecret,de,Rt,h.pskSecret,r.kdf),Lt=await pd($e.keySchedule.confirmationKey,Rt.confirmedTranscriptHash,r.hash),Mu={contentType:Nt.contentType,signature:we,confirmationTag:Lt},[Iu,Eb,Cu]=await wy(i,a,c,Nt,Mu,r),Nu=await fy(s,Rt,Lt,a,k,r,$e,h,w,d),Ru=h.selfRemoved?{kind:"removedFromGroup"}:f!==void 0?{kind:"suspendedPendingReinit",reinit:f}:{kind:"active"},[Lu,Ku]=Bd(a),Ou={groupContext:Rt,ratchetTree:k,secretTree:await ln(Z(k.length),$e.encryptionSecret,r.kdf),keySchedule:$e.keySchedule,privatePath:L,unappliedProposals:{},historicalReceiverData:Lu,confirmationTag:Lt,signaturePrivateKey:a.signaturePrivateKey,groupActiveState:Ru,clientConfig:a.clientConfig};qe(de),qe($e.encryptionSecret),qe($e.joinerSecret);let Uu=[...Cu,...Ku,a.keySchedule.initSecret];return{newState:Ou,welcome:Nu,commit:Iu,consumed:Uu}}function py(e,t){let a=Object.keys(e.unappliedProposals).map(r=>({proposalOrRefType:"reference",reference:hc(r)})),n=t.map(r=>({proposalOrRefType:"proposal",proposal:r}));return[...a,...n]}async function fy(e,t,a,n,r,i,o,s,c,d){let l=e?await my(t,a,n,r,d,i):await Vd(t,a,n,d,i),u=await iw(l,o.welcomeSecret,i),h=s.additionalResult.kind==="memberCommit"?await Promise.all(s.additionalResult.addedLeafNodes.map(([f,g])=>gy(r,f,n,c,i,g,u,o,s))):[];return h.length>0?{cipherSuite:t.cipherSuite,secrets:h,encryptedGroupInfo:u}:void 0}async function gy(e,t,a,n,r,i,o,s,c){let d=Fl(e,t,a.privatePath.leafIndex),l=n.find(g=>g.nodeIndex===d),u=await r.hpke.importPublicKey(i.initKey),h=await sw(u,o,{joinerSecret:s.joinerSecret,pathSecret:l?.secret,psks:c.pskIds},r.hpke);return{newMember:await Ur(i,r.hash),encryptedGroupSecrets:{kemOutput:h.enc,ciphertext:h.ct}}}async function Vd(e,t,a,n,r){let i={groupContext:e,extensions:n,confirmationTag:t,signer:a.privatePath.leafIndex};return jm(i,a.signaturePrivateKey,r.signature)}async function my(e,t,a,n,r,i){let o=p(rn)(n);return await Vd(e,t,a,[...r,{extensionType:"ratchet_tree",extensionData:o}],i)}async function wy(e,t,a,n,r,i){let s={wireformat:e?"mls_public_message":"mls_private_message",content:n,auth:r};if(e)return[{version:"mls10",wireformat:"mls_public_message",publicMessage:await dy(t.keySchedule.membershipKey,t.groupContext,s,i)},t.secretTree,[]];{let c=await Fd(t.keySchedule.senderDataSecret,a,t.groupContext,t.secretTree,{...n,auth:r},t.privatePath.leafIndex,t.clientConfig.paddingConfig,i);return[{version:"mls10",wireformat:"mls_private_message",privateMessage:c.privateMessage},c.tree,c.consumed]}}async function yy(e,t,a,n,r,i,o){let{nodeIndex:s,resolution:c,updateNode:d}=bm(e,t.leafIndex,a,r);for(let[l,u]of by(c,i).entries())if(t.privateKeys[u]!==void 0){let h=await o.hpke.importPrivateKey(t.privateKeys[u]),f=d.encryptedPathSecret[l],g=await xl(h,"UpdatePathNode",p(Ke)(n),f.kemOutput,f.ciphertext,o.hpke);return{nodeIndex:s,pathSecret:g}}throw new B("No overlap between provided private keys and update path")}function by(e,t){let a=new Set(t);return e.filter(n=>!a.has(n))}async function _y(e,t,a,n=new Uint8Array){Lw(e);let r=await ny(e.signaturePrivateKey,e.keySchedule.senderDataSecret,t,n,e.groupContext,e.secretTree,e.privatePath.leafIndex,e.clientConfig.paddingConfig,a);return{newState:{...e,secretTree:r.newSecretTree},privateMessage:r.privateMessage,consumed:r.consumed}}async function Ay(e,t,a,n,r=xy){if(t.content.epoch<e.groupContext.epoch)throw new E("Cannot process message, epoch too old");let i=await uy(e.keySchedule.membershipKey,e.groupContext,e.ratchetTree,t,n);if(i.content.contentType==="proposal"){let o=r({kind:"proposal",proposal:{proposal:i.content.proposal,senderLeafIndex:Ql(i.content.sender)}});return o==="reject"?{newState:e,actionTaken:o,consumed:[]}:{newState:await Xw(e,i,i.content.proposal,n.hash),actionTaken:o,consumed:[]}}else return Ty(e,i,"mls_public_message",a,r,n)}async function Ty(e,t,a,n,r,i){if(t.content.epoch!==e.groupContext.epoch)throw new E("Could not validate epoch");let o=t.content.sender.senderType==="member"?t.content.sender.leafIndex:void 0,s=await Hd(e,t.content.commit.proposals,o,n,!1,i),c=r({kind:"commit",senderLeafIndex:o,proposals:s.allProposals});if(c==="reject")return{newState:e,actionTaken:c,consumed:[]};if(t.content.commit.path!==void 0){let we=o??(s.additionalResult.kind==="externalCommit"?s.additionalResult.newMemberLeafIndex:void 0);if(we===void 0)throw new E("Cannot verify commit leaf node because no commiter leaf index found");Ae(await pi(t.content.commit.path.leafNode,we,e.groupContext,e.clientConfig.authService,i.signature)),Ae(await fi(s.tree,t.content.commit.path.leafNode,we))}if(s.needsUpdatePath&&t.content.commit.path===void 0)throw new E("Update path is required");if(s.selfRemoved)return{newState:{...e,ratchetTree:s.tree,unappliedProposals:{},groupActiveState:{kind:"removedFromGroup"}},actionTaken:c,consumed:[]};let d=s.additionalResult.kind==="memberCommit"&&s.additionalResult.extensions.length>0?{...e.groupContext,extensions:s.additionalResult.extensions}:e.groupContext,[l,u,h]=await Py(t.content.commit.path,t.content.sender,s.tree,i,e,d,s.additionalResult.kind==="memberCommit"?s.additionalResult.addedLeafNodes.map(we=>K(we[0])):[Wr(s.tree)??s.tree.length+1],i.kdf),f=await ut(h,i.hash);if(t.auth.contentType!=="commit")throw new E("Received content as commit, but not auth");let g=await Gd(d,a,t.content,t.auth.signature,f,e.confirmationTag,i.hash),k=s.additionalResult.kind==="externalCommit"?s.additionalResult.externalInitSecret:e.keySchedule.initSecret,v=await bd(k,u,g,s.pskSecret,i.kdf);if(!await Cm(v.keySchedule.confirmationKey,t.auth.confirmationTag,g.confirmedTranscriptHash,i.hash))throw new Ne("Could not verify confirmation tag");let x=await ln(Z(h.length),v.encryptionSecret,i.kdf),C=s.additionalResult.kind==="reinit"?s.additionalResult.reinit:void 0,M=s.selfRemoved?{kind:"removedFromGroup"}:C!==void 0?{kind:"suspendedPendingReinit",reinit:C}:{kind:"active"},[L,Y]=Bd(e);qe(u),qe(v.joinerSecret),qe(v.encryptionSecret);let de=[...Y,k];return{newState:{...e,secretTree:x,ratchetTree:h,privatePath:l,groupContext:g,keySchedule:v.keySchedule,confirmationTag:t.auth.confirmationTag,historicalReceiverData:L,unappliedProposals:{},groupActiveState:M},actionTaken:c,consumed:de}}async function Py(e,t,a,n,r,i,o,s){if(e===void 0)return[r.privatePath,new Uint8Array(s.size),a];if(t.senderType==="member"){let c=await Xs(a,t.leafIndex,e,n.hash),[d,l]=await Zs(c,r,t.leafIndex,{...i,treeHash:await ut(c,n.hash),epoch:i.epoch+1n},e,o,n);return[d,l,c]}else{let[c,d]=Ul(a,e.leafNode),l=Ee(d),u=await Xs(c,l,e,n.hash,!0),[h,f]=await Zs(u,r,l,{...i,treeHash:await ut(u,n.hash),epoch:i.epoch+1n},e,o,n);return[h,f,u]}}async function Zs(e,t,a,n,r,i,o){let s=await yy(e,t.privatePath,a,n,r,i,o),c=await li(e,s.nodeIndex,s.pathSecret,o.kdf),d=di(t.privatePath,await ui(c,t.privatePath.leafIndex,o)),l=ve(Z(e.length)),u=c[l];if(u===void 0)throw new B("Could not find secret for root");let h=await J(u,"path",o.kdf);return[d,h]}function xe(e,t){try{let[a]=Sy(e,0)??[];return a?.wireformat===t?a:void 0}catch{return}}function Ha(e,{groupId:t,epoch:a}){if(!(t.length!==24||H(t.subarray(0,16))!==e))return new z(t.subarray(16)).uint(8)+Number(a)}function Jt({ratchetTree:e},t){let a=e[2*t];if(a?.nodeType==="leaf")return lr.has(a.leaf)||lr.set(a.leaf,Wa(a.leaf)),lr.get(a.leaf)}function My(e,t){let{sender:a}=xe(t,"mls_public_message").publicMessage.content;return a.senderType==="member"?Jt(e,a.leafIndex):void 0}function au(e){return Array.from({length:(e?.ratchetTree.length??0)+1>>1}).flatMap((t,a)=>{let n=Jt(e,a);return n?{...n,index:a}:[]})}function Iy({secretTree:e}){let t=e.map(a=>ec.get(a)??ec.set(a,p(_d)(a)).get(a));return V(va(t.reduce((a,{length:n})=>a+n,0)),...t)}function Ny(e,{confirmationTag:t}){let{auth:a}=xe(e,"mls_public_message")?.publicMessage??{};return a?.contentType==="commit"&&Et(a.confirmationTag,t)}function tc({ratchetTree:e,groupContext:t}){let a=e.flatMap(n=>n?H((n.nodeType==="leaf"?n.leaf:n.parent).hpkePublicKey):[]);return!t.extensions.length&&new Set(a).size===a.length}function Uy({messageKey:e=Ja,addressees:t=Ja},a){let n=Oy(e,a);return t.some((r,i)=>i%Ga===0&&Et(n,t.subarray(i,i+Ga)))}function ou(e,t,a,n,r){return _t(async()=>{let{privateMessage:i}=xe(a.body,"mls_private_message"),o=await iu(e,a,n),{content:s,signer:c}=r?{content:Ce(new z(o)),signer:r}:await vc(e,Ky(t,Ha(t,i)),o),d=Lf(s,a);return d&&n.length===mi&&Et(n,d.messageKey)&&d.addressees.length%Ga===0?{plaintext:d,sender:c}:void 0})}async function Gy(e,{signer:t,events:a}){let n=await Promise.all(a.map(({target:r,seq:i})=>cu(e,r,i)));return V(...n.flatMap(r=>r&&Uy(r,t)?[pc(8,r.seq),r.messageKey]:[]))}function By({device:e,progress:t},a){let{relays:n}=t;xo(a).user===e.user&&(a.kind===1&&!n.isAway&&(n.requested=n.joined=a.seq),a.kind===2?n.absence=[a.seq,a.seq]:n.isAway&&n.absence&&(n.absence=[n.absence[0],a.seq]),n.isAway=a.kind===2)}async function $y(e,{seq:t,ts:a,sender:n,kind:r,attributes:i,body:o}){let{relays:s}=e.progress,c=Oe(i,1)??t;if(s.isAway||((await cu(e,c,t))?.ts??0)>=a)return;e.changes.set(`w/${lt(e.id,t)}`,{target:c,seq:t,ts:a,member:n,kind:r,attributes:i,body:o});let d=s.failures?.filter(([l])=>l!==n).slice(1-nc)??[];e.group&&(s.failures=[...d,[n,lu(a),du(s,n,a)+1]]),(!e.group||_r(s.asked,Zh[0]))&&Object.assign(s,{hasMissed:!0,retries:0})}async function Fy(e,{seq:t,sender:a,body:n}){if(n[0]===Dy)return Wy(e,a,new z(n.subarray(1)));let{open:r}=e.progress.relays,i=n[0]===jy&&await Hy(e,n);if(!i||Yt(i.signer,e.device.certificate))return;let{signer:o}=i,s=(await Gy(e,i)).length>0;if(e.group&&!s)return;let c=!e.group&&s,d=r.flatMap((l,u)=>l.member===a?u:[]);(d.length>=ap||r.length>=tp)&&r.splice(d[0]??0,1),r.push({seq:t,member:a,isAnswerable:c,grants:[]}),e.doubt(o.user),e.progress.isDue=!0}async function Wy(e,t,a){let{device:n}=e,{relays:r}=e.progress,i=[];await _t(async()=>{let o={seq:a.uint(8),keyId:a.uint(4),digest:H(a.take(8))},s=r.open.find(({seq:x})=>x===o.seq),c=s?.grants.filter(([x])=>x!==t)??[];s&&(s.grants=[...c.slice(1-np),[t,o.digest]]);let d=Ce(a),l=Ce(a),u=o.keyId===fr(n.certificate);r.wasEarly||=u&&!d.length&&!e.group;let[h,f]=u&&d.length?[zy(e),d]:[n.recovered?.seed,l];if(!h)return;let{hpke:g}=n.suite,{privateKey:k}=await g.deriveKeyPair(h),v=await g.open(k,f.slice(0,32),f.slice(32),su),w=new z(await g.decryptAead(v,ru,Ja,Ce(a)));for(;w.left;)i.push({seq:w.uint(8),key:w.take(mi)})}),await Xy(e,i)}async function Xy(e,t){let{device:a,id:n,changes:r}=e,i=0;for(let{seq:o,key:s}of t){let c=`w/${lt(n,o)}`,d=i<ep&&await e.staged(c);if(!d)continue;let{member:l,...u}=d,h=await _t(()=>iu(a.suite,u,s)),f=h&&await ou(a.suite,n,u,s),g=h&&await e.poster(l,f?.sender.user);if(!g){i++;continue}f?.sender.user===g&&(await a.history.add(r,n,{...u,...await e.judge(f.sender,f.plaintext)}),a.history.gained++,e.progress.relays.retries=0),r.set(c,void 0)}}function uu(e,t){if(!t.length)return;let n=[...new Map(t.map(r=>[JSON.stringify(r),r])).values()].map(r=>[e.progress.cursor+1,r]);e.lines=[...e.lines,...n].slice(-cp),e.changes.set(`t/${e.id}`,e.lines)}async function Vy(e,t){let{device:a,id:n}=e,r=await e.staged(`e/${n}`)??[],i=au(e.group);a.sight([...r,...i]);let o=i.filter(u=>!r.some(h=>Yt(u,h))),s=r.filter(u=>!i.some(h=>Yt(u,h)));if(!o.length&&!s.length)return;let c=t&&await a.isTrusted(t).catch(()=>!1)?t.user:void 0,d=o.flatMap(({user:u,userKey:h,name:f})=>{let g=r.find(k=>k.user===u);return h!==(g?.userKey??a.trustIn(u)?.key??h)?{user:u,by:c,access:"new key"}:g?{user:u,by:c,access:"device added",device:f}:u===a.user?[]:{user:u,by:c,access:"added"}}),l=s.map(({user:u,name:h})=>i.some(f=>f.user===u)?{user:u,by:c,access:"device removed",device:h}:{user:u,by:c,access:"removed"});if(uu(e,[...d,...l]),e.changes.set(`e/${n}`,i),!(t&&Yt(t,a.certificate)))for(let{user:u}of[...o,...s])e.doubt(u)}var Wt,$h,Fh,Jn,Wh,Xh,Vh,ek,kr,tk,Qn,ac,ak,Yh,Zn,Jh,Qh,Ga,Zh,ep,tp,ap,np,rp,ip,op,nc,sp,cp,rc,lp,er,dp,Ls,up,hp,pp,Te,De,tr,Ka,fp,gp,mp,wp,yp,bp,_p,Qt,vp,kp,Qa,Ba,xp,Ks,G,Ap,zt,Os,Mp,ic,Ip,Cp,Np,ar,Rp,Lp,Kp,Op,Up,jp,Dp,qp,Er,zp,Hp,oc,Gp,Bp,ja,sc,Us,$p,Bt,Fp,js,Wp,$t,Xp,Vp,Yp,Jp,Qp,Zp,ef,tf,af,nf,rf,of,Zt,pf,Hs,$a,Ht,gf,wf,yf,_f,dc,Gs,Da,nr,kf,Af,Tf,ot,kt,E,se,Ye,Ne,Gt,B,Et,dr,Ce,Cf,fc,rr,$s,ur,qa,Nf,hr,Rf,mc,lt,Of,Fa,pr,Ft,wc,yc,bc,Yt,fr,jf,kc,Df,Xa,Ec,qf,nk,Sc,Pr,Qe,rk,Ze,ae,ik,fe,ne,ok,me,Re,sk,ze,b,S,Rc,Tt,ck,ra,Mr,Lc,lk,Qf,Kc,dk,Zf,He,uk,et,Va,ht,hk,sa,Oc,Pt,pk,Cr,Uc,fk,rg,jc,gk,Dc,mk,qc,wk,Nr,yk,ig,og,zc,Hc,Za,bk,Gc,Bc,_k,sg,Rr,vk,cg,Lr,kk,Kr,Ek,Or,Sk,$c,xk,Fc,Wc,Xc,lg,Vc,Ak,Yc,Tk,Jc,Pk,dg,ug,Mk,ca,Ik,Je,Ck,la,hg,pg,fg,en,Nk,_g,tn,Rk,Qc,Zc,jr,Lk,Sg,el,tl,Kk,xg,Ag,Tg,Pg,al,Ok,Mg,vt,Uk,Dr,nl,jk,Dk,rl,tt,qk,Cg,il,zk,Ng,ol,Hk,Rg,sl,Gk,Lg,cl,Bk,Kg,qr,$k,ll,dl,Fk,Og,ul,Wk,Ug,hl,Xk,pl,Vk,fl,Yk,gl,Jk,ml,Qk,wl,Zk,yl,e0,bl,t0,da,a0,jg,Dg,qg,zg,Hg,Gg,Bg,nn,_l,zr,n0,Fg,vl,r0,kl,i0,El,o0,Wg,Ke,s0,Hr,Tl,ta,c0,Pl,Gr,l0,Ml,Ll,d0,Jg,rn,u0,Fr,Yr,h0,om,Jr,p0,sm,cm,f0,g0,zl,m0,w0,Qr,y0,Hl,Gl,b0,pm,Bl,_0,fm,Zr,v0,Wl,Xl,pt,k0,on,Vl,Be,E0,ei,Yl,za,S0,_m,Jl,x0,vm,Zl,A0,km,ed,T0,Em,ti,P0,M0,rd,I0,id,C0,od,N0,sd,R0,Sm,xm,Am,Tm,ua,L0,ni,cd,K0,sn,O0,Pm,Mm,dt,U0,ld,fd,j0,D0,ri,q0,cn,z0,Om,ii,H0,gd,oi,G0,zm,Vs,Ys,_d,Hm,si,ci,Ed,B0,$0,Sd,F0,aw,xd,W0,nw,Ad,X0,rw,Md,uw,pw,fw,Id,gw,Qs,yw,V0,Cd,bw,Nd,_w,Rd,vw,hi,Ew,Y0,Ld,dn,J0,Sw,xw,Aw,Tw,Kd,Pw,Od,Mw,Iw,Cw,Nw,Rw,Q0,Kw,$d,Z0,Yw,gi,eE,tE,Wd,aE,Xd,nE,sy,Yd,rE,Jd,iE,Qd,oE,Zd,sE,eu,cE,tu,lE,vy,ky,Ey,Sy,xy,cr,Oa,lr,ec,Cy,Ry,_r,vr,Ly,nu,mi,ru,Ja,Ky,Oy,iu,jy,Dy,su,qy,zy,cu,Hy,lu,du,Yy,hu,pu=$(()=>{"use strict";y();Vn();To();Sa();wt();Me();nt();Wt=864e5,$h=12,Fh=4,Jn=30*Wt,Wh=36e5,Xh={notBefore:0n,notAfter:2n**40n},Vh=256,ek=7*Wt,kr=1024,tk=48*1024,Qn=512,ac=64,ak=512*1024,Yh=100,Zn=8,Jh=2e3,Qh=500,Ga=6,Zh=[36e5,Wt,7*Wt,30*Wt],ep=16,tp=96,ap=24,np=8,rp=6e5,ip=32,op=36e5,nc=1e3,sp=1e4,cp=2*kr,rc=16384,lp=48,er=200,dp=8,Ls=256,up=64,hp=1e4,pp=16,Te=class extends Error{constructor(e){let t;e instanceof Error?t=e.message:typeof e=="string"?t=e:t="",super(t),this.name=this.constructor.name}},De=class extends Te{},tr=class extends Te{},Ka=class extends Te{},fp=class extends Te{},gp=class extends Te{},mp=class extends Te{},wp=class extends Te{},yp=class extends Te{},bp=class extends Te{},_p=class extends Te{},Qt=class extends Te{},vp={},kp=Ep(globalThis,vp);Qa=class{constructor(){Object.defineProperty(this,"_api",{enumerable:!0,configurable:!0,writable:!0,value:void 0})}async _setup(){this._api===void 0&&(this._api=await Sp())}},Ba=8192,xp=268435456,Ks=32,G=new Uint8Array(0),Ap=new Uint8Array([75,69,77,0,0]),zt=e=>typeof e=="object"&&e!==null&&typeof e.privateKey=="object"&&typeof e.publicKey=="object";Os=new Uint8Array([72,80,75,69,45,118,49]);Mp=class extends Qa{constructor(e){super(),Object.defineProperty(this,"id",{enumerable:!0,configurable:!0,writable:!0,value:1}),Object.defineProperty(this,"hashSize",{enumerable:!0,configurable:!0,writable:!0,value:0}),Object.defineProperty(this,"_suiteId",{enumerable:!0,configurable:!0,writable:!0,value:G}),Object.defineProperty(this,"algHash",{enumerable:!0,configurable:!0,writable:!0,value:{name:"HMAC",hash:"SHA-256",length:256}}),Object.defineProperty(this,"_fallbackExtract",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this._fallbackExtract=e}init(e){this._suiteId=e}buildLabeledIkm(e,t){return this._checkInit(),st(Os,this._suiteId,e,t)}buildLabeledInfo(e,t,a){return this._checkInit(),st(new Uint8Array([a>>8,a]),Os,this._suiteId,e,t)}async extract(e,t){await this._setup();let a=e.byteLength===0?new ArrayBuffer(this.hashSize):q(e),n=q(t);if(a.byteLength!==this.hashSize&&this._fallbackExtract!==void 0)return this._fallbackExtract(new Uint8Array(a),new Uint8Array(n)).buffer;let r=await this._api.importKey("raw",a,{name:this.algHash.name,hash:this.algHash.hash},!1,["sign"]);return await this._api.sign("HMAC",r,n)}async expand(e,t,a){if(await this._setup(),a>255*this.hashSize)throw new Error("Entropy limit reached");let n=q(e),r=await this._api.importKey("raw",n,this.algHash,!1,["sign"]),i=new Uint8Array(a),o=G,s=Ua(t);for(let c=1,d=0;d<i.length;c++){let l=new Uint8Array(o.length+s.length+1);l.set(o),l.set(s,o.length),l[l.length-1]=c,o=new Uint8Array(await this._api.sign("HMAC",r,l));let u=o.subarray(0,Math.min(o.length,i.length-d));i.set(u,d),d+=u.length}return i.buffer}async extractAndExpand(e,t,a,n){await this._setup();let r=q(t),i=await this._api.importKey("raw",r,"HKDF",!1,["deriveBits"]);return await this._api.deriveBits({name:"HKDF",hash:this.algHash.hash,salt:q(e),info:q(a)},i,n*8)}async labeledExtract(e,t,a){return await this.extract(e,this.buildLabeledIkm(t,a))}async labeledExpand(e,t,a,n){return await this.expand(e,this.buildLabeledInfo(t,a,n),n)}_checkInit(){if(this._suiteId===G)throw new Error("Not initialized. Call init()")}},ic=class extends Mp{constructor(){super(...arguments),Object.defineProperty(this,"id",{enumerable:!0,configurable:!0,writable:!0,value:1}),Object.defineProperty(this,"hashSize",{enumerable:!0,configurable:!0,writable:!0,value:32}),Object.defineProperty(this,"algHash",{enumerable:!0,configurable:!0,writable:!0,value:{name:"HMAC",hash:"SHA-256",length:256}})}},Ip=new Uint8Array([101,97,101,95,112,114,107]),Cp=new Uint8Array([115,104,97,114,101,100,95,115,101,99,114,101,116]),Np=class{constructor(e,t,a){Object.defineProperty(this,"id",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"secretSize",{enumerable:!0,configurable:!0,writable:!0,value:0}),Object.defineProperty(this,"encSize",{enumerable:!0,configurable:!0,writable:!0,value:0}),Object.defineProperty(this,"publicKeySize",{enumerable:!0,configurable:!0,writable:!0,value:0}),Object.defineProperty(this,"privateKeySize",{enumerable:!0,configurable:!0,writable:!0,value:0}),Object.defineProperty(this,"_prim",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_kdf",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this.id=e,this._prim=t,this._kdf=a;let n=new Uint8Array(Ap);n.set(Xt(this.id,2),3),this._kdf.init(n)}async serializePublicKey(e){return await this._prim.serializePublicKey(e)}async deserializePublicKey(e){return await this._prim.deserializePublicKey(q(e))}async serializePrivateKey(e){return await this._prim.serializePrivateKey(e)}async deserializePrivateKey(e){return await this._prim.deserializePrivateKey(q(e))}async importKey(e,t,a=!0){return await this._prim.importKey(e,t,a)}async generateKeyPair(){return await this._prim.generateKeyPair()}async deriveKeyPair(e){let t=q(e);if(t.byteLength>Ba)throw new De("Too long ikm");return await this._prim.deriveKeyPair(t)}async encap(e){let t;e.ekm===void 0?t=await this.generateKeyPair():zt(e.ekm)?t=e.ekm:t=await this.deriveKeyPair(e.ekm);let a=await this._prim.serializePublicKey(t.publicKey),n=await this._prim.serializePublicKey(e.recipientPublicKey),r=G,i=G,o=G;try{i=new Uint8Array(await this._prim.dh(t.privateKey,e.recipientPublicKey)),r=i;let s=G;if(e.senderKey!==void 0){let l=zt(e.senderKey)?e.senderKey.privateKey:e.senderKey;o=new Uint8Array(await this._prim.dh(l,e.recipientPublicKey)),r=st(i,o),i.fill(0),o.fill(0);let u=zt(e.senderKey)?e.senderKey.publicKey:await this._prim.derivePublicKey(e.senderKey);s=new Uint8Array(await this._prim.serializePublicKey(u))}let c=st(new Uint8Array(a),new Uint8Array(n),s),d=await this._generateSharedSecret(r,c);return{enc:a,sharedSecret:d}}catch(s){throw new fp(s)}finally{r.fill(0),i.fill(0),o.fill(0)}}async decap(e){let t=q(e.enc),a=await this._prim.deserializePublicKey(t),n=zt(e.recipientKey)?e.recipientKey.privateKey:e.recipientKey,r=zt(e.recipientKey)?e.recipientKey.publicKey:await this._prim.derivePublicKey(e.recipientKey),i=await this._prim.serializePublicKey(r),o=G,s=G,c=G;try{s=new Uint8Array(await this._prim.dh(n,a)),o=s;let d=G;e.senderPublicKey!==void 0&&(c=new Uint8Array(await this._prim.dh(n,e.senderPublicKey)),o=st(s,c),s.fill(0),c.fill(0),d=new Uint8Array(await this._prim.serializePublicKey(e.senderPublicKey)));let l=st(new Uint8Array(t),new Uint8Array(i),d);return await this._generateSharedSecret(o,l)}catch(d){throw new gp(d)}finally{o.fill(0),s.fill(0),c.fill(0)}}async _generateSharedSecret(e,t){let a=this._kdf.buildLabeledIkm(Ip,e);try{let n=this._kdf.buildLabeledInfo(Cp,t,this.secretSize);return await this._kdf.extractAndExpand(G,a,n,this.secretSize)}finally{a.fill(0)}}},ar=["deriveBits"],Rp=new Uint8Array([100,107,112,95,112,114,107]),Lp=new Uint8Array([115,107]),Kp={name:"X25519",size:32,pkcs8AlgId:new Uint8Array([48,46,2,1,0,48,5,6,3,43,101,110,4,34,4,32]),basePoint:(()=>{let e=new Uint8Array(32);return e[0]=9,e})()},Op=class extends Qa{constructor(e,t){super(),Object.defineProperty(this,"_hkdf",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_alg",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_nPk",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_nSk",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_nDh",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_pkcs8AlgId",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_algName",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_basePoint",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this._algName=e.name,this._alg={name:e.name},this._hkdf=t,this._nPk=e.size,this._nSk=e.size,this._nDh=e.size,this._pkcs8AlgId=e.pkcs8AlgId,this._basePoint=e.basePoint}async serializePublicKey(e){await this._setup();try{return await this._api.exportKey("raw",e)}catch(t){throw new tr(t)}}async deserializePublicKey(e){await this._setup();try{return await this._importRawKey(q(e),!0)}catch(t){throw new Ka(t)}}async serializePrivateKey(e){await this._setup();try{let t=await this._api.exportKey("jwk",e);if(!("d"in t))throw new Error("Not private key");return Tp(t.d).buffer}catch(t){throw new tr(t)}}async deserializePrivateKey(e){await this._setup();try{return await this._importRawKey(q(e),!1)}catch(t){throw new Ka(t)}}async importKey(e,t,a){await this._setup();try{if(e==="raw")return await this._importRawKey(t,a);if(t instanceof ArrayBuffer)throw new Error("Invalid jwk key format");return await this._importJWK(t,a)}catch(n){throw new Ka(n)}}async generateKeyPair(){await this._setup();try{return await this._api.generateKey(this._algName,!0,ar)}catch(e){throw new Qt(e)}}async deriveKeyPair(e){await this._setup();try{let t=q(e),a=await this._hkdf.labeledExtract(G,Rp,new Uint8Array(t)),n=await this._hkdf.labeledExpand(a,Lp,G,this._nSk),r=new Uint8Array(n),i=await this._deserializePkcs8Key(r);return r.fill(0),{privateKey:i,publicKey:await this.derivePublicKey(i)}}catch(t){throw new _p(t)}}async derivePublicKey(e){await this._setup();try{let t=await this._api.exportKey("jwk",e);return delete t.d,delete t.key_ops,await this._api.importKey("jwk",t,this._alg,!0,[])}catch{try{let t=await this._api.importKey("raw",this._basePoint.buffer,this._alg,!0,[]),a=await this._api.deriveBits({name:this._algName,public:t},e,this._nPk*8);return await this._api.importKey("raw",a,this._alg,!0,[])}catch(t){throw new Ka(t)}}}async dh(e,t){await this._setup();try{return await this._api.deriveBits({name:this._algName,public:t},e,this._nDh*8)}catch(a){throw new tr(a)}}async _importRawKey(e,t){if(t&&e.byteLength!==this._nPk)throw new Error("Invalid public key for the ciphersuite");if(!t&&e.byteLength!==this._nSk)throw new Error("Invalid private key for the ciphersuite");return t?await this._api.importKey("raw",e,this._alg,!0,[]):await this._deserializePkcs8Key(new Uint8Array(e))}async _importJWK(e,t){if(typeof e.kty>"u"||e.kty!=="OKP")throw new Error(`Invalid kty: ${e.crv}`);if(typeof e.crv>"u"||e.crv!==this._algName)throw new Error(`Invalid crv: ${e.crv}`);if(t){if(typeof e.d<"u")throw new Error("Invalid key: `d` should not be set");return await this._api.importKey("jwk",e,this._alg,!0,[])}if(typeof e.d>"u")throw new Error("Invalid key: `d` not found");return await this._api.importKey("jwk",e,this._alg,!0,ar)}async _deserializePkcs8Key(e){let t=new Uint8Array(this._pkcs8AlgId.length+e.length);return t.set(this._pkcs8AlgId,0),t.set(e,this._pkcs8AlgId.length),await this._api.importKey("pkcs8",t,this._alg,!0,ar)}},Up=["encrypt","decrypt"],jp=class extends Qa{constructor(e){super(),Object.defineProperty(this,"_rawKey",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_key",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this._rawKey=q(e)}async seal(e,t,a){await this._setupKey();let n={name:"AES-GCM",iv:q(e),additionalData:q(a)};return await this._api.encrypt(n,this._key,q(t))}async open(e,t,a){await this._setupKey();let n={name:"AES-GCM",iv:q(e),additionalData:q(a)};return await this._api.decrypt(n,this._key,q(t))}async _setupKey(){if(this._key!==void 0)return;await this._setup();let e=await this._importKey(this._rawKey);new Uint8Array(this._rawKey).fill(0),this._key=e}async _importKey(e){return await this._api.importKey("raw",e,{name:"AES-GCM"},!0,Up)}},Dp=class{constructor(){Object.defineProperty(this,"id",{enumerable:!0,configurable:!0,writable:!0,value:1}),Object.defineProperty(this,"keySize",{enumerable:!0,configurable:!0,writable:!0,value:16}),Object.defineProperty(this,"nonceSize",{enumerable:!0,configurable:!0,writable:!0,value:12}),Object.defineProperty(this,"tagSize",{enumerable:!0,configurable:!0,writable:!0,value:16})}createEncryptionContext(e){return new jp(e)}},qp=new Uint8Array([115,101,99]),Er=class{constructor(e,t){Object.defineProperty(this,"exporterSecret",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_kdf",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this._kdf=e,this.exporterSecret=t}seal(e,t){return Promise.reject(new Qt("Not supported"))}open(e,t){return Promise.reject(new Qt("Not supported"))}async export(e,t){let a=q(e);if(a.byteLength>Ba)throw new De("Too long exporter context");try{return await this._kdf.labeledExpand(this.exporterSecret,qp,new Uint8Array(a),t)}catch(n){throw new mp(n)}}},zp=class extends Er{},Hp=class extends Er{constructor(e,t,a){super(e,t),Object.defineProperty(this,"enc",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this.enc=a}},oc=class extends Er{constructor(e,t){super(e,t.exporterSecret),Object.defineProperty(this,"_ctx",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),this._ctx={key:t.aead.createEncryptionContext(t.key),baseNonce:t.baseNonce,seq:t.seq}}computeNonce(e){let t=Xt(e.seq,e.baseNonce.byteLength);return Pp(e.baseNonce,t).buffer}incrementSeq(e){if(e.seq>Number.MAX_SAFE_INTEGER)throw new bp("Message limit reached");e.seq+=1}},Gp=function(e,t,a,n){if(a==="a"&&!n)throw new TypeError("Private accessor was defined without a getter");if(typeof t=="function"?e!==t||!n:!t.has(e))throw new TypeError("Cannot read private member from an object whose class did not declare it");return a==="m"?n:a==="a"?n.call(e):n?n.value:t.get(e)},Bp=function(e,t,a,n,r){if(n==="m")throw new TypeError("Private method is not writable");if(n==="a"&&!r)throw new TypeError("Private accessor was defined without a setter");if(typeof t=="function"?e!==t||!r:!t.has(e))throw new TypeError("Cannot write private member to an object whose class did not declare it");return n==="a"?r.call(e,a):r?r.value=a:t.set(e,a),a},sc=class{constructor(){ja.set(this,Promise.resolve())}async lock(){let e,t=new Promise(n=>{e=n}),a=Gp(this,ja,"f");return Bp(this,ja,t,"f"),await a,e}};ja=new WeakMap;Us=function(e,t,a,n){if(a==="a"&&!n)throw new TypeError("Private accessor was defined without a getter");if(typeof t=="function"?e!==t||!n:!t.has(e))throw new TypeError("Cannot read private member from an object whose class did not declare it");return a==="m"?n:a==="a"?n.call(e):n?n.value:t.get(e)},$p=function(e,t,a,n,r){if(n==="m")throw new TypeError("Private method is not writable");if(n==="a"&&!r)throw new TypeError("Private accessor was defined without a setter");if(typeof t=="function"?e!==t||!r:!t.has(e))throw new TypeError("Cannot write private member to an object whose class did not declare it");return n==="a"?r.call(e,a):r?r.value=a:t.set(e,a),a},Fp=class extends oc{constructor(){super(...arguments),Bt.set(this,void 0)}async open(e,t=G.buffer){$p(this,Bt,Us(this,Bt,"f")??new sc,"f");let a=await Us(this,Bt,"f").lock(),n;try{n=await this._ctx.key.open(this.computeNonce(this._ctx),q(e),q(t))}catch(r){throw new yp(r)}finally{a()}return this.incrementSeq(this._ctx),n}};Bt=new WeakMap;js=function(e,t,a,n){if(a==="a"&&!n)throw new TypeError("Private accessor was defined without a getter");if(typeof t=="function"?e!==t||!n:!t.has(e))throw new TypeError("Cannot read private member from an object whose class did not declare it");return a==="m"?n:a==="a"?n.call(e):n?n.value:t.get(e)},Wp=function(e,t,a,n,r){if(n==="m")throw new TypeError("Private method is not writable");if(n==="a"&&!r)throw new TypeError("Private accessor was defined without a setter");if(typeof t=="function"?e!==t||!r:!t.has(e))throw new TypeError("Cannot write private member to an object whose class did not declare it");return n==="a"?r.call(e,a):r?r.value=a:t.set(e,a),a},Xp=class extends oc{constructor(e,t,a){super(e,t),Object.defineProperty(this,"enc",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),$t.set(this,void 0),this.enc=a}async seal(e,t=G.buffer){Wp(this,$t,js(this,$t,"f")??new sc,"f");let a=await js(this,$t,"f").lock(),n;try{n=await this._ctx.key.seal(this.computeNonce(this._ctx),q(e),q(t))}catch(r){throw new wp(r)}finally{a()}return this.incrementSeq(this._ctx),n}};$t=new WeakMap;Vp=new Uint8Array([98,97,115,101,95,110,111,110,99,101]),Yp=new Uint8Array([101,120,112]),Jp=new Uint8Array([105,110,102,111,95,104,97,115,104]),Qp=new Uint8Array([107,101,121]),Zp=new Uint8Array([112,115,107,95,105,100,95,104,97,115,104]),ef=new Uint8Array([115,101,99,114,101,116]),tf=new Uint8Array([72,80,75,69,0,0,0,0,0,0]),af=class extends Qa{constructor(e){if(super(),Object.defineProperty(this,"_kem",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_kdf",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_aead",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),Object.defineProperty(this,"_suiteId",{enumerable:!0,configurable:!0,writable:!0,value:void 0}),typeof e.kem=="number")throw new De("KemId cannot be used");if(this._kem=e.kem,typeof e.kdf=="number")throw new De("KdfId cannot be used");if(this._kdf=e.kdf,typeof e.aead=="number")throw new De("AeadId cannot be used");this._aead=e.aead,this._suiteId=new Uint8Array(tf),this._suiteId.set(Xt(this._kem.id,2),4),this._suiteId.set(Xt(this._kdf.id,2),6),this._suiteId.set(Xt(this._aead.id,2),8),this._kdf.init(this._suiteId)}get kem(){return this._kem}get kdf(){return this._kdf}get aead(){return this._aead}async createSenderContext(e){e.senderKey!==void 0&&Ds(this._kem),this._validateInputLength(e),await this._setup();let t=await this._kem.encap(e),a=(e.psk!==void 0?1:0)|(e.senderKey!==void 0?2:0);return await this._keyScheduleS(a,t.sharedSecret,t.enc,e)}async createRecipientContext(e){e.senderPublicKey!==void 0&&Ds(this._kem),this._validateInputLength(e),await this._setup();let t=await this._kem.decap(e),a=(e.psk!==void 0?1:0)|(e.senderPublicKey!==void 0?2:0);return await this._keyScheduleR(a,t,e)}async seal(e,t,a=G.buffer){let n=await this.createSenderContext(e);return{ct:await n.seal(t,a),enc:n.enc}}async open(e,t,a=G.buffer){return await(await this.createRecipientContext(e)).open(t,a)}async _keySchedule(e,t,a){let n=a.psk===void 0?G:Ua(a.psk.id),r=await this._kdf.labeledExtract(G,Zp,n),i=a.info===void 0?G:Ua(a.info),o=await this._kdf.labeledExtract(G,Jp,i),s=st(new Uint8Array([e]),new Uint8Array(r),new Uint8Array(o)),c=a.psk===void 0?G:Ua(a.psk.key),d=this._kdf.buildLabeledIkm(ef,c),l=this._kdf.buildLabeledInfo(Yp,s,this._kdf.hashSize),u=await this._kdf.extractAndExpand(t,d,l,this._kdf.hashSize);if(this._aead.id===65535)return{aead:this._aead,exporterSecret:u};let h=this._kdf.buildLabeledInfo(Qp,s,this._aead.keySize),f=await this._kdf.extractAndExpand(t,d,h,this._aead.keySize),g=this._kdf.buildLabeledInfo(Vp,s,this._aead.nonceSize),k=await this._kdf.extractAndExpand(t,d,g,this._aead.nonceSize);return{aead:this._aead,exporterSecret:u,key:f,baseNonce:new Uint8Array(k),seq:0}}async _keyScheduleS(e,t,a,n){let r=await this._keySchedule(e,t,n);return r.key===void 0?new Hp(this._kdf,r.exporterSecret,a):new Xp(this._kdf,r,a)}async _keyScheduleR(e,t,a){let n=await this._keySchedule(e,t,a);return n.key===void 0?new zp(this._kdf,n.exporterSecret):new Fp(this._kdf,n)}_validateInputLength(e){if(e.info!==void 0&&e.info.byteLength>xp)throw new De("Too long info");if(e.psk!==void 0){if(e.psk.key.byteLength<Ks)throw new De(`PSK must have at least ${Ks} bytes`);if(e.psk.key.byteLength>Ba)throw new De("Too long psk.key");if(e.psk.id.byteLength>Ba)throw new De("Too long psk.id")}}},nf=class extends af{},rf=class extends ic{},of=class extends Np{constructor(){let e=new ic;super(32,new Op(Kp,e),e),Object.defineProperty(this,"id",{enumerable:!0,configurable:!0,writable:!0,value:32}),Object.defineProperty(this,"secretSize",{enumerable:!0,configurable:!0,writable:!0,value:32}),Object.defineProperty(this,"encSize",{enumerable:!0,configurable:!0,writable:!0,value:32}),Object.defineProperty(this,"publicKeySize",{enumerable:!0,configurable:!0,writable:!0,value:32}),Object.defineProperty(this,"privateKeySize",{enumerable:!0,configurable:!0,writable:!0,value:32})}};Zt=e=>e?`"${e}" `:"";pf=e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),Hs=class{oHash;iHash;blockLen;outputLen;canXOF=!1;finished=!1;destroyed=!1;constructor(e,t){if(xr(e),ea(t,void 0,"key"),this.iHash=e.create(),typeof this.iHash.update!="function")throw new Error("expected Hash instance");this.blockLen=this.iHash.blockLen,this.outputLen=this.iHash.outputLen;let a=this.blockLen,n=new Uint8Array(a),r,i;try{if(t.length>a){let o=e.create();try{r=new Uint8Array(Sr(o.outputLen)),o.update(t).digestInto(r)}finally{o.destroy()}}n.set(r??t);for(let o=0;o<n.length;o++)n[o]^=54;this.iHash.update(n),this.oHash=i=e.create();for(let o=0;o<n.length;o++)n[o]^=106;i.update(n)}catch(o){throw this.iHash.destroy(),i?.destroy(),o}finally{ct(n),r&&ct(r)}}update(e){return Vt(this),this.iHash.update(e),this}digestInto(e){Vt(this),cc(e,this),this.finished=!0;let t=e.subarray(0,this.outputLen);this.iHash.digestInto(t),this.oHash.update(t),this.oHash.digestInto(t),this.destroy()}digest(){return Vt(this),lf(this)}_cloneInto(e){let t=e;e||=Object.create(Object.getPrototypeOf(this),{});let{oHash:a,iHash:n,finished:r,destroyed:i,blockLen:o,outputLen:s,canXOF:c}=this;return e=e,e.finished=r,e.destroyed=i,e.blockLen=o,e.outputLen=s,e.canXOF=c,e.oHash=a._cloneInto(t?.oHash),e.iHash=n._cloneInto(t?.iHash),e}clone(){return this._cloneInto()}destroy(){this.destroyed=!0,this.oHash.destroy(),this.iHash.destroy()}},$a=(()=>{let e=((t,a,n)=>cf(new Hs(t,a),n));return e.create=(t,a)=>new Hs(t,a),e})();Ht=Uint8Array.of(0),gf=Uint8Array.of();wf=e=>e/2**32|0,yf=e=>e>>>0;_f=class{blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,t,a,n){Ve(e,"blockLen"),Ve(t,"outputLen"),Ve(a,"padOffset"),sf(n,"isLE"),this.blockLen=e,this.outputLen=t,this.padOffset=a,this.isLE=n,this.buffer=new Uint8Array(e),this.view=zs(this.buffer)}update(e){Vt(this),ea(e);let{view:t,buffer:a,blockLen:n}=this,r=e.length,i=!1;for(let o=0;o<r;){let s=Math.min(n-this.pos,r-o);if(s===n){if(r-o<2*n&&e.byteLength-o>=n){a.set(r===n?e:e.subarray(o,o+n)),this.process(t,0),a.fill(0),o+=n,i=!0;continue}let c=zs(e);for(;n<=r-o;o+=n)this.process(c,o);i=!0;continue}a.set(o===0&&s===r?e:e.subarray(o,o+s),this.pos),this.pos+=s,o+=s,this.pos===n&&(this.process(t,0),this.pos=0,i=!0)}return this.length+=e.length,i&&this.roundClean(),this}digestInto(e){Vt(this),cc(e,this),this.finished=!0;let{buffer:t,view:a,blockLen:n,isLE:r}=this,{pos:i}=this;t[i++]=128,t.fill(0,i),this.padOffset>n-i&&(this.process(a,0),t.fill(0)),bf(a,n-8,this.length*8,r),this.process(a,0),this.roundClean();let o=this.outputLen,s=o/4,c=this.get();if(o%4||s>c.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<s;d++,l+=4){let u=c[d];r?(e[l]=u,e[l+1]=u>>>8,e[l+2]=u>>>16,e[l+3]=u>>>24):(e[l]=u>>>24,e[l+1]=u>>>16,e[l+2]=u>>>8,e[l+3]=u)}}digest(){let{buffer:e,outputLen:t}=this;this.digestInto(e);let a=e.slice(0,t);return this.destroy(),a}_cloneIntoMeta(e){let{buffer:t,length:a,finished:n,destroyed:r,pos:i}=this;return e.destroyed=r,e.finished=n,e.length=a,e.pos=i,i&&e.buffer.set(t),e}clone(){return this._cloneInto()}};dc=lc(new Uint32Array(8),Math.sqrt,-1516613119),Gs=lc(new Int32Array(64),Math.cbrt,-366505483),Da=new Int32Array(new ArrayBuffer(64)),nr=!1;kf=new Int32Array(8);Af=class extends _f{S;constructor(e,t){super(64,e,8,!1);let a=new Int32Array(8);a.set(t),this.S=a}get(){return this.S}_cloneInto(e){return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,t){for(let a=0;a<16;a++,t+=4)Da[a]=e.getInt32(t,!1);uc(this.S,Da)}roundClean(){for(let e=0;e<16;e++)Da[e]=0}destroy(){this.destroyed=!0,this.buffer.fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Tf=class extends Af{constructor(){super(32,dc)}},ot=xf(hf(()=>new Tf,pf(1)),dc);kt=class extends Error{constructor(e){super(e),this.name="MlsError"}},E=class extends kt{constructor(e){super(e),this.name="ValidationError"}},se=class extends kt{constructor(e){super(e),this.name="CodecError"}},Ye=class extends kt{constructor(e){super(e),this.name="UsageError"}},Ne=class extends kt{constructor(e){super(e),this.name="CryptoVerificationError"}},Gt=class extends kt{constructor(e){super(e),this.name="CryptoError"}},B=class extends kt{constructor(e){super(`This error should never occur, if you see this please submit a bug report. Message: ${e}`),this.name="InternalError"}};Et=ce,dr=e=>crypto.getRandomValues(new Uint8Array(e));Ce=e=>e.take(e.varint()).slice();Cf="302e020100300506032b657004220420",fc=e=>crypto.subtle.importKey("pkcs8",V(ee(Cf,16),e),"Ed25519",!0,["sign"]);rr=new WeakMap;$s=e=>async(t,a,n,r)=>{let i=await crypto.subtle.importKey("raw",V(t),"AES-GCM",!1,[e]);return new Uint8Array(await crypto.subtle[e]({name:"AES-GCM",iv:V(a),additionalData:V(n)},i,V(r)))};ur="0".repeat(32),qa={attributes:new Map,body:new Uint8Array},Nf=e=>({kind:e.uint(1),attributes:bt.read(e,0),body:Ce(e),messageKey:Ce(e),addressees:Ce(e)}),hr=({body:e})=>Se(e.subarray(1)),Rf=e=>e.body[0]<=1&&e.body.length<=65&&/^(?=.*[^\0-\x7f])[\p{Emoji}\p{Emoji_Component}\p{ExtPict}\ufe0e]+$/u.test(hr(e));mc=e=>e.find(({kind:t})=>t!==5),lt=(e,t)=>`${e}/${`${t}`.padStart(16,"0")}`,Of=class{constructor(e){this.vault=e}vault;#e=new Map;#t=new Map;hasNews=!1;gained=0;async of(e,t){let a=lt(e,t),n=this.#e.get(a)??this.#t.get(a);if(n)return n;let r=this.vault.get(`m/${a}`).then(([i=[]])=>this.#a(a,i));return this.#t.set(a,r),r.finally(()=>this.#t.delete(a))}#a(e,t){return this.#e.delete(e),this.#e.set(e,t),this.#e.size>hp&&this.#e.delete(this.#e.keys().next().value),t}async add(e,t,a,n=!1){let[r,i]=[lt(t,a.target),await this.of(t,a.target)],o=this.#e.get(r)??i,s=Kf(o,a);if(s!==o){e.set(`m/${r}`,this.#a(r,s));for(let{seq:c}of o.filter(d=>!s.includes(d)))e.set(`a/${r}/${c}`,void 0);n&&this.gained++,!(n||a.failure)&&(e.set(`a/${r}/${a.seq}`,a),this.hasNews=!0)}}async write(e){await this.vault.write(e).catch(t=>{for(let a of e.keys())this.#e.delete(a.slice(2));throw t})}async*all(){for(let e,t;(e=await this.vault.scan("m/",t,Qn)).length;){for(let[a,n]of e)yield[a.split("/")[1],n];t=e.at(-1)[0]}}async release(e,t){let a=new Map;for await(let[n,r]of this.all())for(let{held:i,target:o,seq:s,ts:c}of r)i?.user===e&&i.userKey===t&&await this.add(a,n,{...i.plaintext,sender:e,target:o,seq:s,ts:c});await this.write(a),this.gained+=a.size}async archiveAgain(e="",t=0){this.hasNews=!0;for(let a,n=`m/${e&&lt(e,t)}`;(a=await this.vault.scan(`m/${e}`,n,Qn)).length;n=a.at(-1)[0]){let r=a.flatMap(([i,o])=>o.flatMap(s=>s.failure?[]:[[`a${i.slice(1)}/${s.seq}`,s]]));await this.vault.write(new Map(r))}}async erase(e,t=Number.MAX_SAFE_INTEGER,a=["m","a","w"]){let n=r=>r.startsWith(e)&&r<lt(e,t);for(let r of t>1?a:[]){let i=async()=>(await this.vault.scan(`${r}/${e}/`,void 0,Qn)).filter(([o])=>n(o.slice(2)));for(let o;(o=await i()).length;)await this.vault.write(new Map(o.map(([s])=>[s,void 0])))}for(let r of a.includes("m")?this.#e.keys():[])n(r)&&this.#e.delete(r)}},[Fa,pr,Ft]=[16,48,112],wc=()=>ie(re("wrong_key","this is not the recovery key of this user","give up"));yc=(e,t,a)=>V(he("throng device\0"),e,t,a);bc=({credential:e})=>e.credentialType==="basic"?e.identity:new Uint8Array;Yt=(e,t)=>e.signatureKey===t.signatureKey&&e.user===t.user&&e.userKey===t.userKey&&e.name===t.name,fr=({signatureKey:e})=>parseInt(e.slice(0,8),16)>>>2,jf=1,kc=2,Df=4,Xa=(e,t,a,n=0)=>[`a/${ur}/${Math.sign(n)}/${t}/${e}/${a}`,{...qa,kind:e,body:ee(a,32),sender:t,target:0,seq:0,ts:n}],Ec=(e,{key:t,offered:a,accepted:n})=>[Xa(jf,e,t,n),...a?[Xa(Df,e,a,n)]:[]];qf=32,nk=rc-qf-2,Sc=e=>V(he("throng archive\0"),e);Pr=[0,()=>{}],Qe=e=>[1,(t,a)=>{new DataView(a).setUint8(t,e)}],rk=p(Qe),Ze=(e,t)=>{let a=e.at(t);return a!==void 0?[a,1]:void 0},ae=e=>[2,(t,a)=>{new DataView(a).setUint16(t,e)}],ik=p(ae),fe=(e,t)=>{let a=new DataView(e.buffer,e.byteOffset,e.byteLength);try{return[a.getUint16(t),2]}catch{return}},ne=e=>[4,(t,a)=>{new DataView(a).setUint32(t,e)}],ok=p(ne),me=(e,t)=>{let a=new DataView(e.buffer,e.byteOffset,e.byteLength);try{return[a.getUint32(t),4]}catch{return}},Re=e=>[8,(t,a)=>{new DataView(a).setBigUint64(t,e)}],sk=p(Re),ze=(e,t)=>{let a=new DataView(e.buffer,e.byteOffset,e.byteLength);try{return[a.getBigUint64(t),8]}catch{return}},b=e=>{let[t,a]=Ac(e.length);return[t+e.length,(n,r)=>{a(n,r),new Uint8Array(r).set(e,n+t)}]};S=(e,t)=>{if(t>=e.length)throw new se("Offset beyond buffer");let{length:a,lengthFieldSize:n}=Ff(e,t),r=n+a;if(t+r>e.length)throw new se("Data length exceeds buffer");return[e.subarray(t+n,t+r),r]};Rc={MLS_128_DHKEMX25519_AES128GCM_SHA256_Ed25519:1,MLS_128_DHKEMP256_AES128GCM_SHA256_P256:2,MLS_128_DHKEMX25519_CHACHA20POLY1305_SHA256_Ed25519:3,MLS_256_DHKEMX448_AES256GCM_SHA512_Ed448:4,MLS_256_DHKEMP521_AES256GCM_SHA512_P521:5,MLS_256_DHKEMX448_CHACHA20POLY1305_SHA512_Ed448:6,MLS_256_DHKEMP384_AES256GCM_SHA384_P384:7,MLS_128_MLKEM512_AES128GCM_SHA256_Ed25519:77,MLS_128_MLKEM512_CHACHA20POLY1305_SHA256_Ed25519:78,MLS_256_MLKEM768_AES256GCM_SHA384_Ed25519:79,MLS_256_MLKEM768_CHACHA20POLY1305_SHA384_Ed25519:80,MLS_256_MLKEM1024_AES256GCM_SHA512_Ed25519:81,MLS_256_MLKEM1024_CHACHA20POLY1305_SHA512_Ed25519:82,MLS_256_XWING_AES256GCM_SHA512_Ed25519:83,MLS_256_XWING_CHACHA20POLY1305_SHA512_Ed25519:84,MLS_256_MLKEM1024_AES256GCM_SHA512_MLDSA87:85,MLS_256_MLKEM1024_CHACHA20POLY1305_SHA512_MLDSA87:86,MLS_256_XWING_AES256GCM_SHA512_MLDSA87:87,MLS_256_XWING_CHACHA20POLY1305_SHA512_MLDSA87:88},Tt=D(ae,Nc(Rc)),ck=p(Tt),ra=le(fe,Cc(Rc)),Mr={application_id:1,ratchet_tree:2,required_capabilities:3,external_pub:4,external_senders:5},Lc=D(ae,e=>Mr[e]),lk=p(Lc),Qf=le(fe,ke(Mr)),Kc=e=>typeof e=="number"?ae(e):Lc(e),dk=p(Kc),Zf=xc(Qf,fe),He=_([Kc,b],e=>[e.extensionType,e.extensionData]),uk=p(He),et=P([Zf,S],(e,t)=>({extensionType:e,extensionData:t}));Va={mls10:1},ht=D(ae,e=>Va[e]),hk=p(ht),sa=le(fe,ke(Va)),Oc={basic:1,x509:2},Pt=D(ae,Nc(Oc)),pk=p(Pt),Cr=le(fe,Cc(Oc)),Uc=_([O(e=>(e==="mls10"?ht:ae)(e)),O(Tt),O(ae),O(ae),O(Pt)],e=>[e.versions,e.ciphersuites,e.extensions,e.proposals,e.credentials]),fk=p(Uc),rg=P([U((e,t)=>sa(e,t)??fe(e,t)),U(ra),U(fe),U(fe),U(Cr)],(e,t,a,n,r)=>({versions:e,ciphersuites:t,extensions:a,proposals:n,credentials:r})),jc=_([Pt,b],e=>[e.credentialType,e.identity]),gk=p(jc),Dc=_([Pt,O(b)],e=>[e.credentialType,e.certificates]),mk=p(Dc),qc=_([Pt,b],e=>[e.credentialType,e.data]),wk=p(qc),Nr=e=>{switch(e.credentialType){case"basic":return jc(e);case"x509":return Dc(e);default:return qc(e)}},yk=p(Nr),ig=N(S,e=>({credentialType:"basic",identity:e})),og=N(U(S),e=>({credentialType:"x509",certificates:e})),zc=ge(Cr,e=>{switch(e){case"basic":return ig;case"x509":return og}}),Hc={key_package:1,update:2,commit:3},Za=D(Qe,e=>Hc[e]),bk=p(Za),Gc=le(Ze,ke(Hc)),Bc=_([Re,Re],e=>[e.notBefore,e.notAfter]),_k=p(Bc),sg=P([ze,ze],(e,t)=>({notBefore:e,notAfter:t})),Rr=_([b,b,Nr,Uc],e=>[e.hpkePublicKey,e.signaturePublicKey,e.credential,e.capabilities]),vk=p(Rr),cg=P([S,S,zc,rg],(e,t,a,n)=>({hpkePublicKey:e,signaturePublicKey:t,credential:a,capabilities:n})),Lr=_([Za,Bc,O(He)],e=>["key_package",e.lifetime,e.extensions]),kk=p(Lr),Kr=_([Za,O(He)],e=>[e.leafNodeSource,e.extensions]),Ek=p(Kr),Or=_([Za,b,O(He)],e=>[e.leafNodeSource,e.parentHash,e.extensions]),Sk=p(Or),$c=e=>{switch(e.leafNodeSource){case"key_package":return Lr(e);case"update":return Kr(e);case"commit":return Or(e)}},xk=p($c),Fc=P([sg,U(et)],(e,t)=>({leafNodeSource:"key_package",lifetime:e,extensions:t})),Wc=N(U(et),e=>({leafNodeSource:"update",extensions:e})),Xc=P([S,U(et)],(e,t)=>({leafNodeSource:"commit",parentHash:e,extensions:t})),lg=ge(Gc,e=>{switch(e){case"key_package":return Fc;case"update":return Wc;case"commit":return Xc}}),Vc=_([Kr,b,ne],e=>[e,e.groupId,e.leafIndex]),Ak=p(Vc),Yc=_([Or,b,ne],e=>[e,e.groupId,e.leafIndex]),Tk=p(Yc),Jc=e=>{switch(e.leafNodeSource){case"key_package":return Lr(e);case"update":return Vc(e);case"commit":return Yc(e)}},Pk=p(Jc),dg=P([Wc,S,me],(e,t,a)=>({...e,groupId:t,leafIndex:a})),ug=P([Xc,S,me],(e,t,a)=>({...e,groupId:t,leafIndex:a})),Mk=ge(Gc,e=>{switch(e){case"key_package":return Fc;case"update":return dg;case"commit":return ug}}),ca=_([Rr,Jc],e=>[e,e]),Ik=p(ca),Je=_([Rr,$c,b],e=>[e,e,e.signature]),Ck=p(Je),la=P([cg,lg,S],(e,t,a)=>({...e,...t,signature:a})),hg=le(la,e=>e.leafNodeSource==="key_package"?e:void 0),pg=le(la,e=>e.leafNodeSource==="commit"?e:void 0),fg=le(la,e=>e.leafNodeSource==="update"?e:void 0);en=_([ht,Tt,b,Je,O(He)],e=>[e.version,e.cipherSuite,e.initKey,e.leafNode,e.extensions]),Nk=p(en),_g=P([sa,ra,S,hg,U(et)],(e,t,a,n,r)=>({version:e,cipherSuite:t,initKey:a,leafNode:n,extensions:r})),tn=_([en,b],e=>[e,e.signature]),Rk=p(tn),Qc=P([_g,S],(e,t)=>({...e,signature:t}));Zc={external:1,resumption:2},jr=D(Qe,e=>Zc[e]),Lk=p(jr),Sg=le(Ze,ke(Zc)),el={application:1,reinit:2,branch:3},tl=D(Qe,e=>el[e]),Kk=p(tl),xg=le(Ze,ke(el)),Ag=_([jr,b],e=>[e.psktype,e.pskId]),Tg=_([jr,tl,b,Re],e=>[e.psktype,e.usage,e.pskGroupId,e.pskEpoch]),Pg=P([xg,S,ze],(e,t,a)=>({usage:e,pskGroupId:t,pskEpoch:a})),al=e=>{switch(e.psktype){case"external":return Ag(e);case"resumption":return Tg(e)}},Ok=p(al),Mg=ge(Sg,e=>{switch(e){case"external":return N(S,t=>({psktype:e,pskId:t}));case"resumption":return N(Pg,t=>({psktype:e,...t}))}}),vt=_([al,b],e=>[e,e.pskNonce]),Uk=p(vt),Dr=P([Mg,S],(e,t)=>({...e,pskNonce:t})),nl=_([vt,ae,ae],e=>[e.id,e.index,e.count]),jk=p(nl),Dk=P([Dr,fe,fe],(e,t,a)=>({id:e,index:t,count:a}));rl={add:1,update:2,remove:3,psk:4,reinit:5,external_init:6,group_context_extensions:7},tt=D(ae,e=>rl[e]),qk=p(tt),Cg=le(fe,ke(rl)),il=D(tn,e=>e.keyPackage),zk=p(il),Ng=N(Qc,e=>({keyPackage:e})),ol=D(Je,e=>e.leafNode),Hk=p(ol),Rg=N(fg,e=>({leafNode:e})),sl=D(ne,e=>e.removed),Gk=p(sl),Lg=N(me,e=>({removed:e})),cl=D(vt,e=>e.preSharedKeyId),Bk=p(cl),Kg=N(Dr,e=>({preSharedKeyId:e})),qr=_([b,ht,Tt,O(He)],e=>[e.groupId,e.version,e.cipherSuite,e.extensions]),$k=p(qr),ll=P([S,sa,ra,U(et)],(e,t,a,n)=>({groupId:e,version:t,cipherSuite:a,extensions:n})),dl=D(b,e=>e.kemOutput),Fk=p(dl),Og=N(S,e=>({kemOutput:e})),ul=D(O(He),e=>e.extensions),Wk=p(ul),Ug=N(U(et),e=>({extensions:e})),hl=_([tt,il],e=>[e.proposalType,e.add]),Xk=p(hl),pl=_([tt,ol],e=>[e.proposalType,e.update]),Vk=p(pl),fl=_([tt,sl],e=>[e.proposalType,e.remove]),Yk=p(fl),gl=_([tt,cl],e=>[e.proposalType,e.psk]),Jk=p(gl),ml=_([tt,qr],e=>[e.proposalType,e.reinit]),Qk=p(ml),wl=_([tt,dl],e=>[e.proposalType,e.externalInit]),Zk=p(wl),yl=_([tt,ul],e=>[e.proposalType,e.groupContextExtensions]),e0=p(yl),bl=_([ae,b],e=>[e.proposalType,e.proposalData]),t0=p(bl),da=e=>{switch(e.proposalType){case"add":return hl(e);case"update":return pl(e);case"remove":return fl(e);case"psk":return gl(e);case"reinit":return ml(e);case"external_init":return wl(e);case"group_context_extensions":return yl(e);default:return bl(e)}},a0=p(da),jg=N(Ng,e=>({proposalType:"add",add:e})),Dg=N(Rg,e=>({proposalType:"update",update:e})),qg=N(Lg,e=>({proposalType:"remove",remove:e})),zg=N(Kg,e=>({proposalType:"psk",psk:e})),Hg=N(ll,e=>({proposalType:"reinit",reinit:e})),Gg=N(Og,e=>({proposalType:"external_init",externalInit:e})),Bg=N(Ug,e=>({proposalType:"group_context_extensions",groupContextExtensions:e}));nn=xc(ge(Cg,e=>{switch(e){case"add":return jg;case"update":return Dg;case"remove":return qg;case"psk":return zg;case"reinit":return Hg;case"external_init":return Gg;case"group_context_extensions":return Bg}}),ge(fe,e=>$g(e))),_l={proposal:1,reference:2},zr=D(Qe,e=>_l[e]),n0=p(zr),Fg=le(Ze,ke(_l)),vl=_([zr,da],e=>[e.proposalOrRefType,e.proposal]),r0=p(vl),kl=_([zr,b],e=>[e.proposalOrRefType,e.reference]),i0=p(kl),El=e=>{switch(e.proposalOrRefType){case"proposal":return vl(e);case"reference":return kl(e)}},o0=p(El),Wg=ge(Fg,e=>{switch(e){case"proposal":return N(nn,t=>({proposalOrRefType:e,proposal:t}));case"reference":return N(S,t=>({proposalOrRefType:e,reference:t}))}});Ke=_([ht,Tt,b,Re,b,b,O(He)],e=>[e.version,e.cipherSuite,e.groupId,e.epoch,e.treeHash,e.confirmedTranscriptHash,e.extensions]),s0=p(Ke),Hr=P([sa,ra,S,ze,S,S,U(et)],(e,t,a,n,r,i,o)=>({version:e,cipherSuite:t,groupId:a,epoch:n,treeHash:r,confirmedTranscriptHash:i,extensions:o}));Tl={leaf:1,parent:2},ta=D(Qe,e=>Tl[e]),c0=p(ta),Pl=le(Ze,ke(Tl)),Gr=_([b,b,O(ne)],e=>[e.hpkePublicKey,e.parentHash,e.unmergedLeaves]),l0=p(Gr),Ml=P([S,S,U(me)],(e,t,a)=>({hpkePublicKey:e,parentHash:t,unmergedLeaves:a}));Ll=e=>{switch(e.nodeType){case"parent":return _([ta,Gr],t=>[t.nodeType,t.parent])(e);case"leaf":return _([ta,Je],t=>[t.nodeType,t.leaf])(e)}},d0=p(Ll),Jg=ge(Pl,e=>{switch(e){case"parent":return N(Ml,t=>({nodeType:e,parent:t}));case"leaf":return N(la,t=>({nodeType:e,leaf:t}))}});rn=D(O(xt(Ll)),Ol),u0=p(rn),Fr=N(U(At(Jg)),Kl);Yr=_([ta,ne,xt(Je)],e=>[e.nodeType,e.leafIndex,e.leafNode]),h0=p(Yr),om=P([me,At(la)],(e,t)=>({nodeType:"leaf",leafIndex:e,leafNode:t})),Jr=_([ta,xt(Gr),b,b],e=>[e.nodeType,e.parentNode,e.leftHash,e.rightHash]),p0=p(Jr),sm=P([At(Ml),S,S],(e,t,a)=>({nodeType:"parent",parentNode:e,leftHash:t,rightHash:a})),cm=e=>{switch(e.nodeType){case"leaf":return Yr(e);case"parent":return Jr(e)}},f0=p(cm),g0=ge(Pl,e=>{switch(e){case"leaf":return om;case"parent":return sm}});zl=_([b,b,b],e=>[e.encryptionKey,e.parentHash,e.originalSiblingTreeHash]),m0=p(zl),w0=P([S,S,S],(e,t,a)=>({encryptionKey:e,parentHash:t,originalSiblingTreeHash:a}));Qr=_([b,b],e=>[e.kemOutput,e.ciphertext]),y0=p(Qr),Hl=P([S,S],(e,t)=>({kemOutput:e,ciphertext:t})),Gl=_([b,O(Qr)],e=>[e.hpkePublicKey,e.encryptedPathSecret]),b0=p(Gl),pm=P([S,U(Hl)],(e,t)=>({hpkePublicKey:e,encryptedPathSecret:t})),Bl=_([Je,O(Gl)],e=>[e.leafNode,e.nodes]),_0=p(Bl),fm=P([pg,U(pm)],(e,t)=>({leafNode:e,nodes:t}));Zr=_([O(El),xt(Bl)],e=>[e.proposals,e.path]),v0=p(Zr),Wl=P([U(Wg),At(fm)],(e,t)=>({proposals:e,path:t})),Xl={application:1,proposal:2,commit:3},pt=D(Qe,e=>Xl[e]),k0=p(pt),on=le(Ze,ke(Xl)),Vl={mls_public_message:1,mls_private_message:2,mls_welcome:3,mls_group_info:4,mls_key_package:5},Be=e=>D(ae,t=>Vl[t])(e),E0=p(Be),ei=le(fe,ke(Vl)),Yl={member:1,external:2,new_member_proposal:3,new_member_commit:4},za=D(Qe,e=>Yl[e]),S0=p(za),_m=le(Ze,ke(Yl)),Jl=e=>{switch(e.senderType){case"member":return _([za,ne],t=>[t.senderType,t.leafIndex])(e);case"external":return _([za,ne],t=>[t.senderType,t.senderIndex])(e);case"new_member_proposal":case"new_member_commit":return za(e.senderType)}},x0=p(Jl),vm=ge(_m,e=>{switch(e){case"member":return N(me,t=>({senderType:e,leafIndex:t}));case"external":return N(me,t=>({senderType:e,senderIndex:t}));case"new_member_proposal":return N(()=>[void 0,0],()=>({senderType:e}));case"new_member_commit":return N(()=>[void 0,0],()=>({senderType:e}))}});Zl=e=>[4,(t,a)=>{new Uint8Array(a,t,4).set(e,0)}],A0=p(Zl),km=(e,t)=>[e.subarray(t,t+4),4],ed=_([ne,ne,Zl],e=>[e.leafIndex,e.generation,e.reuseGuard]),T0=p(ed),Em=P([me,me,km],(e,t,a)=>({leafIndex:e,generation:t,reuseGuard:a})),ti=_([b,Re,pt],e=>[e.groupId,e.epoch,e.contentType]),P0=p(ti),M0=P([S,ze,on],(e,t,a)=>({groupId:e,epoch:t,contentType:a}));rd=_([pt,b],e=>[e.contentType,e.applicationData]),I0=p(rd),id=_([pt,da],e=>[e.contentType,e.proposal]),C0=p(id),od=_([pt,Zr],e=>[e.contentType,e.commit]),N0=p(od),sd=e=>{switch(e.contentType){case"application":return rd(e);case"proposal":return id(e);case"commit":return od(e)}},R0=p(sd),Sm=N(S,e=>({contentType:"application",applicationData:e})),xm=N(nn,e=>({contentType:"proposal",proposal:e})),Am=N(Wl,e=>({contentType:"commit",commit:e})),Tm=ge(on,e=>{switch(e){case"application":return Sm;case"proposal":return xm;case"commit":return Am}});ua=_([b,Re,Jl,b,sd],e=>[e.groupId,e.epoch,e.sender,e.authenticatedData,e]),L0=p(ua),ni=P([S,ze,vm,S,Tm],(e,t,a,n,r)=>({groupId:e,epoch:t,sender:a,authenticatedData:n,...r})),cd=e=>{switch(e.senderType){case"member":case"new_member_commit":return Ke(e.context);case"external":case"new_member_proposal":return Pr}},K0=p(cd),sn=_([ht,Be,ua,cd],e=>[e.protocolVersion,e.wireformat,e.content,e]),O0=p(sn),Pm=e=>{switch(e.contentType){case"commit":return Mm(e);case"application":case"proposal":return Pr}},Mm=D(b,e=>e.confirmationTag),dt=_([b,Pm],e=>[e.signature,e]),U0=p(dt),ld=N(S,e=>({contentType:"commit",confirmationTag:e}));fd=_([Be,ua,dt],e=>[e.wireformat,e.content,e.auth]),j0=p(fd),D0=P([ei,ge(ni,e=>N(dd(e.contentType),t=>({content:e,auth:t})))],(e,t)=>({wireformat:e,...t})),ri=_([sn,dt],e=>[e.contentTbs,e.auth]),q0=p(ri);cn=_([Ke,O(He),b,ne],e=>[e.groupContext,e.extensions,e.confirmationTag,e.signer]),z0=p(cn),Om=P([Hr,U(et),S,me],(e,t,a,n)=>({groupContext:e,extensions:t,confirmationTag:a,signer:n})),ii=_([cn,b],e=>[e,e.signature]),H0=p(ii),gd=P([Om,S],(e,t)=>({...e,signature:t}));oi=_([b,b,b,b,b,b,b,b,b,b],e=>[new Uint8Array,e.senderDataSecret,new Uint8Array,e.exporterSecret,e.externalSecret,e.confirmationKey,e.membershipKey,e.resumptionPsk,e.epochAuthenticator,e.initSecret]),G0=p(oi),zm=P([S,S,S,S,S,S,S,S,S,S],(e,t,a,n,r,i,o,s,c,d)=>({senderDataSecret:t,exporterSecret:n,externalSecret:r,confirmationKey:i,membershipKey:o,resumptionPsk:s,epochAuthenticator:c,initSecret:d}));Vs=_([b,ne,Tc(ne,b)],e=>[e.secret,e.generation,e.unusedGenerations]),Ys=P([S,me,Pc(me,S)],(e,t,a)=>({secret:e,generation:t,unusedGenerations:a})),_d=_([Vs,Vs],e=>[e.handshake,e.application]),Hm=P([Ys,Ys],(e,t)=>({handshake:e,application:t})),si=O(_d),ci=U(Hm);Ed=_([Be,ua,b],e=>[e.wireformat,e.content,e.signature]),B0=p(Ed),$0=Gf([ei,ni,S],(e,t,a)=>{if(t.contentType==="commit")return{wireformat:e,content:t,signature:a}});Sd=_([b,xt(b),O(vt)],e=>[e.joinerSecret,e.pathSecret,e.psks]),F0=p(Sd),aw=P([S,At(S),U(Dr)],(e,t,a)=>({joinerSecret:e,pathSecret:t,psks:a})),xd=_([b,Qr],e=>[e.newMember,e.encryptedGroupSecrets]),W0=p(xd),nw=P([S,Hl],(e,t)=>({newMember:e,encryptedGroupSecrets:t})),Ad=_([Tt,O(xd),b],e=>[e.cipherSuite,e.secrets,e.encryptedGroupInfo]),X0=p(Ad),rw=P([ra,U(nw),S],(e,t,a)=>({cipherSuite:e,secrets:t,encryptedGroupInfo:a}));Md=_([ne,Tc(ne,b)],e=>[e.leafIndex,e.privateKeys]),uw=P([me,Pc(me,S)],(e,t)=>({leafIndex:e,privateKeys:t}));pw=_([da,xt(ne)],e=>[e.proposal,e.senderLeafIndex]),fw=P([nn,At(me)],(e,t)=>({proposal:e,senderLeafIndex:t})),Id=Wf(pw),gw=Xf(fw);Qs={findPsk(e){}};yw=_([O(ae),O(ae),O(Pt)],e=>[e.extensionTypes,e.proposalTypes,e.credentialTypes]),V0=p(yw),Cd=P([U(fe),U(fe),U(Cr)],(e,t,a)=>({extensionTypes:e,proposalTypes:t,credentialTypes:a})),bw={async validateCredential(e,t){return!0}},Nd={compareKeyPackages(e,t){return ce(e.leafNode.signaturePublicKey,t.leafNode.signaturePublicKey)},compareKeyPackageToLeafNode(e,t){return ce(e.leafNode.signaturePublicKey,t.signaturePublicKey)}},_w={retainKeysForGenerations:10,retainKeysForEpochs:4,maximumForwardRatchetSteps:200},Rd={maximumTotalLifetime:2628000n,validateLifetimeOnReceive:!1},vw={kind:"padUntilLength",padUntilLength:256};hi={keyRetentionConfig:_w,lifetimeConfig:Rd,keyPackageEqualityConfig:Nd,paddingConfig:vw,authService:bw},Ew=_([b,Nr],e=>[e.signaturePublicKey,e.credential]),Y0=p(Ew),Ld=P([S,zc],(e,t)=>({signaturePublicKey:e,credential:t})),dn=D(b,e=>new TextEncoder().encode(e)),J0=p(dn),Sw=N(S,e=>new TextDecoder().decode(e)),xw=D(dn,()=>"active"),Aw=_([dn,qr],e=>["suspendedPendingReinit",e.reinit]),Tw=D(dn,()=>"removedFromGroup"),Kd=e=>{switch(e.kind){case"active":return xw(e);case"suspendedPendingReinit":return Aw(e);case"removedFromGroup":return Tw(e)}},Pw=ge(Sw,e=>{switch(e){case"active":return gr({kind:"active"});case"suspendedPendingReinit":return N(ll,t=>({kind:"suspendedPendingReinit",reinit:t}));case"removedFromGroup":return gr({kind:"removedFromGroup"});default:return $f()}}),Od=_([b,si,rn,b,Ke],e=>[e.resumptionPsk,e.secretTree,e.ratchetTree,e.senderDataSecret,e.groupContext]),Mw=P([S,ci,Fr,S,Hr],(e,t,a,n,r)=>({resumptionPsk:e,secretTree:t,ratchetTree:a,senderDataSecret:n,groupContext:r})),Iw=_([Ke,oi,si,rn,Md,b,Id,b,Mc(Od),Kd],e=>[e.groupContext,e.keySchedule,e.secretTree,e.ratchetTree,e.privatePath,e.signaturePrivateKey,e.unappliedProposals,e.confirmationTag,e.historicalReceiverData,e.groupActiveState]),Cw=p(Iw),Nw=P([Hr,zm,ci,Fr,uw,S,gw,S,Vf(Mw),Pw],(e,t,a,n,r,i,o,s,c,d)=>({groupContext:e,keySchedule:t,secretTree:a,ratchetTree:n,privatePath:r,signaturePrivateKey:i,unappliedProposals:o,confirmationTag:s,historicalReceiverData:c,groupActiveState:d})),Rw=_([Ke,oi,si,Md,b,Id,b,Mc(Od),Kd],e=>[e.groupContext,e.keySchedule,e.secretTree,e.privatePath,e.signaturePrivateKey,e.unappliedProposals,e.confirmationTag,e.historicalReceiverData,e.groupActiveState]),Q0=p(Rw);Kw={add:[],update:[],remove:[],psk:[],reinit:[],external_init:[],group_context_extensions:[]};$d=_([b,Re,pt,b,b,b],e=>[e.groupId,e.epoch,e.contentType,e.authenticatedData,e.encryptedSenderData,e.ciphertext]),Z0=p($d),Yw=P([S,ze,on,S,S,S],(e,t,a,n,r,i)=>({groupId:e,epoch:t,contentType:a,authenticatedData:n,encryptedSenderData:r,ciphertext:i})),gi=_([b,Re,pt,b],e=>[e.groupId,e.epoch,e.contentType,e.authenticatedData]),eE=p(gi),tE=P([S,ze,on,S],(e,t,a,n)=>({groupId:e,epoch:t,contentType:a,authenticatedData:n}));Wd=e=>{switch(e.senderType){case"member":return b(e.membershipTag);case"external":case"new_member_proposal":case"new_member_commit":return Pr}},aE=p(Wd);Xd=_([ua,dt,Wd],e=>[e.content,e.auth,e]),nE=p(Xd),sy=ge(ni,e=>P([dd(e.contentType),oy(e.sender.senderType)],(t,a)=>({...a,content:e,auth:t})));Yd=_([Be,Xd],e=>[e.wireformat,e.publicMessage]),rE=p(Yd),Jd=_([Be,Ad],e=>[e.wireformat,e.welcome]),iE=p(Jd),Qd=_([Be,$d],e=>[e.wireformat,e.privateMessage]),oE=p(Qd),Zd=_([Be,ii],e=>[e.wireformat,e.groupInfo]),sE=p(Zd),eu=_([Be,tn],e=>[e.wireformat,e.keyPackage]),cE=p(eu),tu=e=>{switch(e.wireformat){case"mls_public_message":return Yd(e);case"mls_welcome":return Jd(e);case"mls_private_message":return Qd(e);case"mls_group_info":return Zd(e);case"mls_key_package":return eu(e)}},lE=p(tu),vy=ge(ei,e=>{switch(e){case"mls_public_message":return N(sy,t=>({wireformat:e,publicMessage:t}));case"mls_welcome":return N(rw,t=>({wireformat:e,welcome:t}));case"mls_private_message":return N(Yw,t=>({wireformat:e,privateMessage:t}));case"mls_group_info":return N(gd,t=>({wireformat:e,groupInfo:t}));case"mls_key_package":return N(Qc,t=>({wireformat:e,keyPackage:t}))}}),ky=_([ht,tu],e=>[e.version,e]),Ey=p(ky),Sy=P([sa,vy],(e,t)=>({...t,version:e})),xy=()=>"accept";cr=new Uint8Array,Oa=e=>Ey({version:"mls10",...e});lr=new WeakMap;ec=new WeakMap;Cy=e=>Cw({...e,secretTree:[],historicalReceiverData:new Map});Ry=class{constructor(e){this.suite=e,this.#e={keyRetentionConfig:{retainKeysForGenerations:0,retainKeysForEpochs:1,maximumForwardRatchetSteps:Ls},lifetimeConfig:Rd,keyPackageEqualityConfig:Nd,paddingConfig:{kind:"padUntilLength",padUntilLength:0},authService:{validateCredential:(t,a)=>_c(e,{credential:t,signaturePublicKey:a})}}}suite;#e;load(e,t){try{return{...Nw(e,0)[0],secretTree:ci(t,0)[0],clientConfig:this.#e}}catch{return}}async newPackage({credential:e,signaturePublicKey:t},a){let{suite:n}=this,{publicPackage:r,privatePackage:i}=await Eg(e,{versions:["mls10"],ciphersuites:[n.name],extensions:[],proposals:[],credentials:["basic"]},Xh,[],{signKey:a,publicKey:t},n),o=await Ur(r,n.hash);return{bytes:Oa({wireformat:"mls_key_package",keyPackage:r}),reference:o,keys:i}}found(e,t,{bytes:a,keys:n}){let r=new Pe;return r.put(ee(e,16)),r.uint(8,t),$w(r.done(),xe(a,"mls_key_package").keyPackage,n,[],this.suite,this.#e)}async join(e,t){let{welcome:a}=xe(e,"mls_welcome")??{},n=t.find(({reference:o})=>a?.secrets.some(({newMember:s})=>Et(s,o)));if(!n)return;let{keyPackage:r}=xe(n.bytes,"mls_key_package");return Gw(a,r,n.keys,Qs,this.suite,void 0,void 0,this.#e).then(({signer:o,...s})=>tc(s)?[s,n,Jt(s,o)]:void 0,()=>{})}async commit(e,{removed:t,added:a}){let{hpke:n}=this.suite,r=async({extensions:l,leafNode:u})=>{if([l,u.extensions,u.capabilities.extensions,u.capabilities.proposals].some(({length:f})=>f))throw new Error("a key package has extensions");await n.seal(await n.importPublicKey(u.hpkePublicKey),cr,cr)};await Promise.all(a.map(r));let o={wireAsPublicMessage:!0,ratchetTreeExtension:!0,extraProposals:[...t.map(l=>({proposalType:"remove",remove:{removed:l}})),...a.map(l=>({proposalType:"add",add:{keyPackage:l}}))]},{newState:s,commit:c,welcome:d}=await hy({state:e,cipherSuite:this.suite},o);return{next:s,commit:Oa(c),welcome:d?Oa({wireformat:"mls_welcome",welcome:d}):cr}}async follow(e,t){let{publicMessage:a}=xe(t,"mls_public_message")??{},{content:n}=a??{};if(n?.contentType!=="commit"||n.sender.senderType!=="member"||!n.commit.proposals.every(l=>"proposal"in l&&(l.proposal.proposalType==="add"||l.proposal.proposalType==="remove")))return;let i=({proposal:l})=>l?.proposalType==="remove"&&l.remove.removed===e.privatePath.leafIndex;if(n.commit.proposals.some(i))return"removed";let{newState:o}=await Ay(e,a,Qs,this.suite).catch(()=>({newState:void 0})),[s,c]=[e,o].map(l=>l&&Jt(l,n.sender.leafIndex));return o?.groupActiveState.kind==="active"&&tc(o)&&s&&c&&Yt(s,c)&&o.ratchetTree.length<2*kr?{...o,historicalReceiverData:new Map}:void 0}async encrypt(e,t,a){let{newState:n,privateMessage:r}=await _y(e,t,this.suite,a);return[n,Oa({wireformat:"mls_private_message",privateMessage:r})]}async decrypt(e,t){let{privateMessage:a}=xe(t,"mls_private_message")??{},{keySchedule:n,secretTree:r,ratchetTree:i,groupContext:o}=e;try{let{tree:s,content:{content:c}}=await ry(n.senderDataSecret,a,r,i,o,this.#e.keyRetentionConfig,this.suite);if(c.contentType!=="application"||c.sender.senderType!=="member"||s[2*c.sender.leafIndex].application.generation>Ls)return;let d=Jt(e,c.sender.leafIndex);return{next:{...e,secretTree:s},sender:d,key:c.applicationData}}catch{return}}},_r=(e,t)=>Math.abs(Date.now()-e)>=t,vr=e=>ie(re("protocol",e,"give up")),Ly=(e,...t)=>Object.assign(ie(re(e,e==="locked"?"call keys.setUp() or keys.recover() first":"nothing can be sent yet")),{isHeld:!0,users:t}),nu=class{constructor(e,t,a,n,r=()=>0){this.user=e,this.suite=t,this.vault=a,this.ask=n,this.epoch=r,this.mls=new Ry(t),this.history=new Of(a)}user;suite;vault;ask;epoch;own;mls;history;trusted=new Map;refused=new Set;#e=new Map;unseen;granted=new Map;recovered;#t=new Map;#a;async load(){[this.own,this.unseen]=await this.vault.get("d","n");for(let[e,t]of await this.vault.scan("u/"))this.trusted.set(e.slice(2),t)}get certificate(){if(!this.own)throw Ly("locked");return Wa(this.own)}async standing(){this.recovered&&_r(this.recovered.at,rp)&&(this.recovered=void 0);let{userKey:e,devices:t}=await this.ask("DEVICES",{user:this.user});if(this.unseen&&(!e.length||H(e)===this.unseen))return"new";if(!this.own||this.own.isRestoring||e.length&&H(e)!==this.certificate.userKey)return e.length?"locked":"new";let a=this.own.packages.filter(({isLastResort:r})=>r).map(({bytes:r})=>H(r)),n=t.findLast(r=>a.includes(H(r.package)));return(!n||_r(this.own.stocked,n.stock<Fh?Wh:Jn))&&await this.enroll(),"ready"}async begin(e,t,a,n=!1){let{suite:r,user:i}=this,o=dr(32),s=await Ar(o),c={credentialType:"basic",identity:await Uf(r,e,i,s,t)},{userKey:d}=Wa({credential:c,signaturePublicKey:s}),l=H((await this.ask("DEVICES",{user:i})).userKey);if(l!==d&&!a&&!n)throw wc();if(n||=a&&l===this.unseen,l!==d&&l&&!n)throw ie(re("conflict","the user has a key: recover it, or pass `replaces`","give up"));let{own:u,unseen:h}=this;if(await this.#i(a?d:void 0),!u||this.certificate.userKey!==d){u&&!a&&await this.#r();let f=await Hf(r,e,i);this.own={seed:o,credential:c,signaturePublicKey:s,archive:f,stocked:0,batch:0,isRestoring:!a,packages:[]}}await this.enroll(n).catch(async f=>{let g=f.code==="forbidden";throw(a||g)&&await this.vault.write(new Map([["d",this.own=u]]),!0),g?(await this.#i(h),ie(re("forbidden","to replace the key, first POST /v1/me/key-permit from this device","give up"))):f}),a&&await this.#r(),await this.#i(void 0)}async#r(){await this.vault.write(new Map([["s",void 0]])),await ir(this),await this.history.archiveAgain()}async#i(e){await this.vault.write(new Map([["n",this.unseen=e]]),!0)}async enrollAfterRestore(e){let t=this.own;t.history!==e&&(await(this.#a??=this.enroll().finally(()=>this.#a=void 0)),await ir(this),t.history=e,await this.vault.write(new Map([["d",this.own]])))}async enroll(e=!1){let t=this.own,a=await Promise.all(Array.from({length:$h+1},()=>this.mls.newPackage(t,t.seed)));t.packages=[...t.packages,...a.map((o,s)=>({...o,isLastResort:!s}))].slice(-Vh),Math.floor(t.batch/Jn)<Math.floor(Date.now()/Jn)&&await ir(this);let n=t.batch=Math.max(Date.now(),t.batch+1);t.stocked=0,await this.vault.write(new Map([["d",t]]),!0);let[r,...i]=a.map(({bytes:o})=>o);await this.ask("ENROLL",{replaces:e,batch:n,lastResort:r,packages:i}),t.stocked=Date.now(),await this.vault.write(new Map([["d",this.own]]))}spend(e,t){this.own.packages=this.own.packages.filter(a=>a!==t),e.set("d",this.own)}async knownPeer(e,t,a=0){if(!La(e)||this.#t.has(e))return this.#t.get(e);let[n]=await this.vault.get(`p/${e}`),r=t&&(await Ao(this.user,t,a)).startsWith(e.slice(0,22)),i=this.#t.get(e)??n??(r?t:void 0);return i&&this.#t.set(e,i),i&&!n&&await this.vault.write(new Map([[`p/${e}`,i]])),i}async peerOf(e){let t=await this.knownPeer(e);if(t||!La(e))return t;let{members:a,tenant:n}=await this.ask("KEYS",{channel:e,key:0});for(let{user:r}of a)if(await this.knownPeer(e,r,n))return this.#t.get(e);throw vr("the server names other users than those of this direct chat")}async maySpeak(e,t){return(!La(e)||t.user===this.user||t.user===await this.peerOf(e))&&this.isTrusted(t)}async checkName(e,t,a,n){let r=await this.suite.hash.digest(he(e.normalize("NFKC").toLowerCase()));return this.noteName(H(r),t,a,n)}async noteName(e,t,a,n=!1){let r=`n/${e}`,[i=[]]=await this.vault.get(r);return i.includes(t)||n&&!i.length?!0:i.length&&!a?!1:(await this.vault.write(new Map([[r,[...i,t].slice(-pp)],Xa(kc,t,e,i.length)])),!0)}trustIn(e){return e===this.user?{key:this.certificate.userKey}:this.trusted.get(e)}sight(e){this.#e.size>sp&&this.#e.clear();for(let{user:t,userKey:a}of e)!this.trusted.has(t)&&!this.#e.has(t)&&this.#e.set(t,a)}async setTrust(e,t){this.trusted.set(e,t),await this.vault.write(new Map([[`u/${e}`,t],...Ec(e,t)]),!0)}async noteKey(e,t){let[a,n]=[this.trustIn(e),t.length===32?H(t):void 0],r=a?.key??n;if(!r)return;let i=a?n!==r||a.offered:n!==(this.#e.get(e)??r),o={...a,key:r,offered:n&&i?n:a?.offered};return e!==this.user&&(!a||a.offered!==o.offered)&&await this.setTrust(e,o),o}async isTrusted({user:e,userKey:t}){let a=n=>n?.key===t||n?.offered===t&&e!==this.user;return a(this.trustIn(e))||a(await this.noteKey(e,(await this.ask("DEVICES",{user:e})).userKey))}},mi=16,ru=new Uint8Array(12),Ja=new Uint8Array,Ky=(e,t)=>V(he("throng message\0"),ee(e,16),pc(8,t)),Oy=(e,{user:t,userKey:a})=>ot(V(e,ee(t+a,48))).subarray(0,Ga);iu=(e,{body:t},a)=>e.hpke.decryptAead(a,ru,Ja,xe(t,"mls_private_message").privateMessage.authenticatedData);jy=1,Dy=2,su=he("throng grant"),qy=({id:e})=>V(he("throng request\0"),ee(e,16)),zy=({device:e})=>ot(V(su,e.own.seed)),cu=async({device:e,id:t},a,n)=>(await e.history.of(t,a)).find(r=>r.seq===n&&r.messageKey?.length===mi),Hy=(e,t)=>_t(async()=>{let{content:a,signer:n}=await vc(e.device.suite,qy(e),t.subarray(1)),{signature:r}=e.device.suite,i=new z(a),o=i.take(32).slice(),s=i.take(32).slice();if(!await r.verify(ee(n.userKey,32),Sc(s),i.take(64)))return;let d=[];for(let l=new z(Ce(i));l.left&&d.length<Qh;)d.push({target:l.uint(8),seq:l.uint(8)});return{signer:n,publicKey:o,archiveKey:s,events:d}});lu=e=>Math.floor(e/op),du=({failures:e},t,a)=>e?.find(([n,r])=>n===t&&r===lu(a))?.[2]??0;Yy=Number.MAX_SAFE_INTEGER,hu=class{constructor(e,t){this.device=e,this.id=t}device;id;progress;group;outbox={unsent:[],outcomes:[]};lines=[];changes=new Map;#e;#t=!1;#a;onOutcome=(e,t)=>{};async load(){let{device:e,id:t}=this;if(!this.#t){let[[a,n]=[],r]=await e.vault.get(`c/${t}`,`g/${t}`);[this.progress,this.group,this.#t]=[a,r&&n&&e.mls.load(r,n),!0],this.#e=this.group?.groupContext,a&&(a.isReviewed=!1),n&&!this.group&&this.leave("lost")}return this.progress?.signatureKey===e.certificate.signatureKey?this.progress:this.#r()}unload(){this.changes.size||([this.group,this.#t]=[void 0,!1])}forget(){this.progress&&(this.progress.cursor=-1)}async#r(){let{certificate:e}=this.device,{firstSeq:t,firstEpoch:a,head:n,keyEpoch:r}=await this.device.ask("KEYS",{channel:this.id,key:fr(e)}),i=this.device.epoch(),o=t?{cursor:t-1,keyEpoch:a}:{cursor:n,keyEpoch:r},[s=1/0]=await this.device.vault.get(`r/${this.id}`);return this.group=void 0,o.cursor=Math.max(Math.min(o.cursor,s)-Jh,0),this.changes.set(`r/${this.id}`,void 0),this.progress={signatureKey:e.signatureKey,...o,history:i,absence:"new",sends:0,keyed:0,returned:0,doubted:[],awaited:[],waived:[],futile:0,relays:{requested:0,joined:0,asked:0,retries:0,open:[]}}}async save(e=!1){let{id:t,group:a,changes:n}=this;n.set(`c/${t}`,[this.progress,a&&Iy(a)]),a?.groupContext!==this.#e&&n.set(`g/${t}`,a&&Cy(a)),n.has("d")&&n.set("d",this.device.own);let r=new Map(n);await this.device.vault.write(r,e);for(let[i,o]of r)n.get(i)===o&&n.delete(i);this.#e=a?.groupContext}get addressees(){return[...au(this.group),...this.progress.awaited]}leave(e){this.group=void 0,Object.assign(this.progress,{absence:e,isDue:!0}),this.progress.relays.hasMissed=!0}doubt(e){this.doubts(e)||this.progress.doubted.push(e)}doubts(e){let{doubted:t}=this.progress;return t.includes(e)||t.length>=kr}async staged(e){return this.changes.has(e)?this.changes.get(e):(await this.device.vault.get(e))[0]}async poster(e,t){let{device:a,id:n}=this,r=this.#a??=new Map(await this.staged(`b/${n}`)),i=r.get(e);if(i&&i===(t??i))return i;let o=Math.max(Math.ceil(e/er)-1,0)*er,c=(await a.ask("MEMBERS",{channel:n,after:o,limit:er,list:2}).catch(d=>d.code==="not_found"?void 0:Promise.reject(d)))?.members.map(d=>[d.member,d.user])??[];return this.#a=new Map([...r,...c].slice(-nc)),this.changes.set(`b/${n}`,[...this.#a]),this.#a.get(e)}fetch(e,t){let a={channel:this.id,after:e,epoch:this.progress.history||Yy,limit:t,current:!1};return this.device.ask("FETCH",{...a,freshness:2})}async catchUp(){for(;;){let{cursor:e}=this.progress,t=await this.fetch(e,200);if(t.name==="RESET"){await this.#i(t);continue}if(t.events.length&&t.first!==e+1)throw vr("the server has sent other events");for(let[a,n]of t.events.entries())await this.handle({...n,seq:t.first+a});if(await this.save(),!t.events.length||this.progress.cursor>=t.head)return}}async#i({epoch:e,floor:t=0,head:a=0}){let n={...this.progress};(n.history&&n.history!==e||a<n.cursor)&&(await this.device.enrollAfterRestore(e),await this.device.history.archiveAgain(this.id,Math.max(a-Yh,0)),await this.device.history.erase(this.id,void 0,["w"]),await this.#r(),this.lines=this.lines.map(([i,o])=>[Math.min(i,a+1),o]),this.#a=void 0,this.outbox.outcomes=this.outbox.outcomes.filter(([,i])=>i.outcome!=="stored"||i.seq<=a),this.changes.set(`t/${this.id}`,this.lines).set(`b/${this.id}`,void 0).set(`o/${this.id}`,this.outbox));let r=this.progress;if(t-1>a)throw ie(re("not_found","the server has no events for this user","give up"));if(r.isDue||=t-1>r.cursor,Object.assign(r,{cursor:Math.max(r.cursor,t-1),history:e}),r.cursor===n.cursor&&e===n.history)throw vr("RESET leads nowhere")}async handle(e){let{kind:t,seq:a,ts:n,body:r}=e,i=this.progress,o=Oe(e.attributes,1)??a,s=u=>this.device.history.add(this.changes,this.id,{...u,target:o,seq:a,ts:n}),{privateMessage:c}=xe(r,"mls_private_message")??{},d=c&&Ha(this.id,c);t===4&&this.changes.set(`w/${lt(this.id,o)}`,void 0),t===2&&(i.hasLostMember=!0),(t===1||t===2)&&By(this,e);let l=t===13&&await this.poster(e.sender);if(l&&this.doubt(l),t===11)this.group=void await this.device.history.erase(this.id);else if(t===12)await this.advance(await _t(()=>new z(r).varint())??0);else if(t===14)await Fy(this,e);else if(t===1||t===2||t===13)Object.assign(i,{isDue:!0,isReviewed:!1});else if(t===4)await s({kind:t,sender:ur,...qa});else if(d!==void 0&&[0,3,5].includes(t)){await this.advance(d);let u=this.outbox.unsent.find(({attempt:g})=>g&&Et(g.body,r)),h=this.outbox.outcomes.some(([,g])=>g.outcome==="stored"&&g.seq===a&&g.time===n),f=u?await this.finish(u,{outcome:"stored",seq:a,time:n}):!h&&await this.#o(e);!u&&!h&&typeof f!="object"&&await $y(this,e),typeof f=="object"?(await s(f.content),this.group=f.next):f&&t!==5&&await s({kind:t,sender:ur,...qa,failure:f})}i.cursor=a}async#o(e){let{device:t,group:a}=this;if(!a)return this.progress.absence==="lost"?"lost":e.kind===3?"earlier":void 0;if(du(this.progress.relays,e.sender,e.ts)>=ip)return"damaged";let n=await t.mls.decrypt(a,e.body),r=n&&(await ou(t.suite,this.id,e,n.key,n.sender))?.plaintext;if(!r)return"damaged";let{next:i,sender:o}=n;return(await this.poster(e.sender,o.user)??o.user)===o.user?{next:i,content:await this.judge(o,r)}:"untrusted"}async judge(e,t){let{kind:a,body:n}=t,{user:r,userKey:i}=e,o=await this.device.maySpeak(this.id,e);return o&&this.device.trustIn(r)?.key===i?{...t,sender:r}:{...qa,kind:a,body:n,sender:r,failure:"untrusted",held:o?{user:r,userKey:i,plaintext:t}:void 0}}async finish(e,t){let{device:a,outbox:n,changes:r,id:i}=this,{key:o,kind:s,body:c,attributes:d,attempt:l}=e;if(t.outcome==="stored"){let{seq:u,time:h}=t,f=Oe(d,1)??u,g={kind:s,attributes:d,body:c,...l?.sealed};await a.history.add(r,i,{...g,key:o,sender:a.user,target:f,seq:u,ts:h})}else e.outcome=t;(t.outcome==="stored"||s!==0)&&(n.unsent=n.unsent.filter(u=>u!==e)),n.outcomes=[...n.outcomes.filter(([u])=>u!==o).slice(1-up),[o,t]],r.set(`o/${i}`,n),this.onOutcome(o,t)}async advance(e){let[{device:{ask:t},id:a},n]=[this,this.progress];for(;n.keyEpoch<e;){let{keyEpoch:r}=n,i=!!this.group;n.isReviewed=!1;try{let o=await this.#s(s=>t("READ_COMMIT",{channel:a,keyEpoch:r,piece:s}));this.group?await Vy(this,o):i&&!n.relays.isAway&&uu(this,[{user:this.device.user,access:"shut out"}]),n.keyEpoch++}catch(o){let s=o.code==="no_target",{oldest:c}=s?await t("KEYS",{channel:a,key:0}):{oldest:0};if(c<=r)throw o;this.leave("lost"),n.keyEpoch=c}Object.assign(n,{pending:void 0,sends:0}),await this.#n(n)}}async#n(e){if(e.futile=this.group||e.absence==="new"?0:e.futile+1,e.futile<Zn)return;let t=await this.fetch(e.cursor,200),a=0;for(let{kind:n,body:r}of t.name==="PAGE"?t.events:[]){n===12&&(a=await _t(()=>new z(r).varint())??0);let{privateMessage:i}=xe(r,"mls_private_message")??{};if(i){a=Ha(this.id,i)??a;break}}e.futile=0,!(a<=e.keyEpoch+Zn)&&(e.keyEpoch=a-Zn,this.leave("lost"))}async#s(e){let[{device:t,group:a},n]=[this,this.progress],{id:r,pieces:i,commitBytes:o,added:s,data:c}=await e(0),{pending:d}=n;if(d?.id===r)return this.group=t.mls.load(...d.next),(!d.added.length||!d.commit.length)&&(n.keyed=Date.now()),t.certificate;let l=s.includes(fr(t.certificate));if(!l&&!a)return;let u=Math.min(l?i:Math.ceil(o/rc),lp),h=await Promise.all(Array.from({length:u-1},(C,M)=>e(M+1))),f=V(c,...h.map(({data:C})=>C)),[g,k,v]=l&&await t.mls.join(f.slice(o),t.own.packages)||[];if(g&&Ha(this.id,g.groupContext)===n.keyEpoch+1&&k&&(!o||Ny(f.slice(0,o),g)))return!a&&n.absence==="new"&&(n.isDue=!1),[this.group,n.keyed]=[g,k.isLastResort?0:Date.now()],k.isLastResort||t.spend(this.changes,k),a||!o?v:void 0;let x=a&&o?await t.mls.follow(a,f.slice(0,o)):"removed";return typeof x=="object"?this.group=x:this.leave(x&&!l?"removed":"lost"),this.group&&My(this.group,f.slice(0,o))}}});y();y();y();y();var Kt=class extends Error{name="SignedOut"};y();Ot();nt();var _n=new Set;function ba(e,t=globalThis.location?.origin){let a=globalThis.location?.href,n=t&&URL.canParse(t,a)&&new URL(t,a);if(!n||!/^(http|ws)s?:/.test(n.protocol))throw at(`the option url is ${t}; set it to the server's address, such as http://127.0.0.1:4400`);return new URL(n.pathname.replace(/(\/v1\/ws)?\/?$/,"")+e,n.href.replace(/^ws/,"http"))}async function Fe(e,t,a,n,r){let i=ba(a,e),o=ba("/",e).href,s={};n&&(s["content-type"]="application/json"),r&&(s.authorization=`Bearer ${r}`);let c=AbortSignal.timeout(Vi),d,l,u;try{let M=n&&{body:JSON.stringify(n)};d=await fetch(i,{method:t,headers:s,signal:c,redirect:"manual",...M}),l=await d.text()}catch(M){throw await Hu(i,_n.has(o),M,c)}try{u=l?JSON.parse(l):void 0}catch{}let{ok:h,status:f}=d,{code:g,rule:k,detail:v,title:w,retry_after_ms:x}=u??{};if(h?!u&&l:!k||f===404&&!r&&a!=="/v1/push"){let M=`${t} ${i} answered ${f} ${JSON.stringify(l.slice(0,Yi))}`;throw _n.has(o)||f>=500||f===408||f===429?ie(re(`http_${f}`,M)):at(`${M}, which is not Throng's HTTP API; set url to the server's address for clients`)}if(_n.add(o),h)return u;throw ie(re(g,v??w,k==="give up"||k==="reauthenticate"?k:"retry",x??0))}async function Hu({origin:e},t,a,n){let r=a.cause??a,i=`${e}: ${r.message||r.code}`,o=globalThis.location?.origin;if(!t){if(/CERT|SSL|SIGNATURE/.test(r.code))return at(`${i}; check the scheme in url, or set NODE_EXTRA_CA_CERTS`);if(o&&o!==e){let s=fetch(`${e}/healthz`,{mode:"no-cors",credentials:"include",signal:n}),c=`add "${o}" to limits.origins in its configuration`;if(await s.catch(()=>{}))return at(`${e} does not allow this page (CORS); ${c}`);i+=`; if it is running, ${c}`}o||(i+="; check url, and that the server runs")}return ie(re("offline",i))}var vn="/throng-login/",ro=e=>vn+e;async function Gu(e){await globalThis.caches?.delete(ro(e)).catch(()=>{})}var kn=async e=>(await caches.match(ro(e)))?.json(),io=async e=>!!await kn(e),oo=async()=>(await caches.keys()).flatMap(e=>e.startsWith(vn)?[e.slice(vn.length)]:[]);async function _a(e,t){let{device:a}=await kn(e)??{};return navigator.locks.request(`throng-token-${a}`,async()=>{let n=await kn(e);if(!n||n.device!==a)throw new Kt("the login is not shared");let r={refresh_token:n.refresh_token,request_id:n.request_id};try{return(await Fe(t,"POST","/v1/token",r)).access_token}catch(i){throw i.rule!=="reauthenticate"?i:(await Gu(e),new Kt("the login has ended"))}})}y();y();fo();y();Sa();y();wt();xa();Me();Ot();nt();var fh=e=>globalThis.navigator?.userAgent?.startsWith("Node.js")?Object.getOwnPropertyDescriptor(globalThis,e)?.value:globalThis[e],gh=class{#e=new Map;#t;constructor(e){this.#t=e}get(e){try{return this.#e.get(e)??this.#t().getItem(e)??void 0}catch{return}}keys(){let e=[...this.#e.keys()];try{return[...new Set([...e,...Object.keys(this.#t())])]}catch{return e}}set(e,t){this.#e.delete(e);try{t===void 0?this.#t().removeItem(e):this.#t().setItem(e,t)}catch{t!==void 0&&this.#e.set(e,t)}}},Bn=()=>"WebTransport"in globalThis,es={name:"webtransport",scheme:/^quic:/,open(e,t){let a,n=!1;return Promise.resolve().then(()=>(Qo(),Jo)).then(({open:r})=>n||(a=r(e,t))).catch(r=>n||t.closed(te(String(r)))),{get buffered(){return a?.buffered??0},send:r=>a?.send(r),close(r){n=!0,a?.close(r)}}}},ts=new gh(()=>fh("localStorage")),jt=new Map,Xe=e=>ba("/",e).href.slice(0,-1),as=e=>`throng-gateways:${Xe(e)}`,Aa=e=>new URL(e[0]).host;function Dt(e){let t=ts.get(as(e));return t?JSON.parse(t):void 0}var Ta=(e,t)=>ts.set(as(e),JSON.stringify(t)),Gn=e=>e?.isWithdrawn&&e.expires<Date.now();var mh=(e,{region:t})=>t?`${e}?region=${encodeURIComponent(t)}`:e,Zo=e=>/^(localhost|127[.\d]+|\[::1])$/.test(new URL(e.replace(/^quic/,"ws")).hostname);function ns(e,t){let a=Xe(e).startsWith("https:")?/^(http|ws)s:/:/^(http|ws)s?:/,n=i=>(a.test(i)||/^quic:/.test(i)&&Bn())&&URL.canParse(i)&&(!Zo(i)||Zo(Xe(e)));return t.map(i=>i.filter(n).slice(0,ga)).filter(({length:i})=>i).slice(0,ga)}var wh=({endpoints:e,webtransport:t})=>[...e.filter(a=>!/^quic:/.test(a)),...t?[[`quic://${t.url.split("/")[2]}`,...t.certificate_hashes].join("#")]:[]];function yh({url:e,region:t},a){try{let{gateways:n,ttl_s:r,ticket:i}=a.discovery,o=ns(e,n.map(wh)),s=Dt(e);!o.length&&s?.gateways.length?Ta(e,{...s,region:t,isWithdrawn:!0}):Ta(e,{gateways:o,region:t,expires:Date.now()+Math.min(r,Hi)*1e3});let c=Uint8Array.from(mt(i??""),d=>d.charCodeAt(0));jt.size>=qi&&jt.clear(),c.length&&c.length<=zi&&jt.set(a.access_token,c)}catch{}}async function bh(e,t,a,n,r){try{return await Fe(e,t,a,n,r)}catch(i){let{rule:o,code:s}=i,d=(o==="retry"?s!=="rate_limited":s===bn)?Dt(e):void 0,u=!d||Gn(d)||d.expires+ji<Date.now()?/^\/v1\/(token|logout)/:/^\/v1\/(token|logout|login)/;if(t==="POST"&&!u.test(a))throw i;let h=d?.gateways.flat().filter(f=>/^http/.test(f)&&Xe(f)!==Xe(e));for(let f of h?.slice(0,ma)??[])try{return await Fe(f,t,a,n,r)}catch(g){let{rule:k,code:v}=g,w=/^(forbidden|otp_)/.test(v)&&a.startsWith("/v1/login");if(k==="reauthenticate"||v==="rate_limited"||w)throw g}throw i}}var rs=class{#e;#t;#a;#r=[];#i=new Map;#o;#n=!1;constructor(e,t){let a=Xe(e.url);this.#e=e,this.#t=[`${a.replace("http","ws")}/v1/ws`,a],this.#a=t}get#s(){return this.#a.meta.route??={}}get ticket(){return this.#s.ticket??new Uint8Array}set ticket(e){e.length&&(this.#s.ticket=e)}get restMs(){return Math.max(Math.min(...[...this.#l(),this.#t].map(e=>this.#c(e)))-F(),0)}update(e){let t=this.#s,{url:a}=this.#e;t.listing&&t.base===Xe(a)&&!Dt(a)&&Ta(a,t.listing),t.base=Xe(a),t.listing=Dt(a),this.ticket=jt.get(e)??this.ticket,jt.delete(e)}async choose(e){this.update(e);let{listing:t}=this.#s,{region:a=t?.region}=this.#e,n=this.#n||!t||t.region!==a;this.#n=!1,(n||t.expires<Date.now())&&(this.#o??=this.#d(e)),n&&await Promise.race([this.#o,new Promise(c=>setTimeout(c,Ui))]);let r=c=>this.#c(c)<=F(),o=this.#l().filter(r).sort((c,d)=>this.#c(c)-this.#c(d)).slice(0,ma),s=Gn(this.#s.listing)?this.#r.length:ma;return r(this.#t)&&o.splice(s,0,this.#t),o}redirect(e){let t=a=>this.#l().flat().find(n=>n.startsWith(`${a}#`))??a;this.#r=ns(this.#e.url,e.map(a=>[t(a)]));for(let a of this.#r)this.#i.delete(Aa(a))}failed(e,t=0){this.#i.size>=Di&&this.#i.clear(),this.#i.set(Aa(e),Math.max(F()+t,this.#c(e)))}connected(e){this.#i.delete(Aa(e)),this.#r=[];let{url:t}=this.#e,a=Dt(t);e!==this.#t||!Gn(a)||Ta(t,this.#s.listing={...a,gateways:[]})}rediscover(){this.#n=!0}#l(){return[...this.#r,...this.#s.listing?.gateways??[]]}#c(e){return this.#i.get(Aa(e))??0}async#d(e){let t=this.#e,a=mh("/v1/discover",t),n=await bh(t.url,"GET",a,void 0,e).catch(()=>{});yh(t,{access_token:e,discovery:n}),this.update(e);for(let[r,i]of this.#i)n&&i<=F()&&this.#i.delete(r);this.#o=void 0}};wt();xa();Me();Ot();ya();var _h=["HELLO","AUTH","SUBSCRIBE","UNSUBSCRIBE","PRESENCE"];function $n(e){let t=0,a=e.findIndex(({length:n},r)=>(t+=n)>Fi||r===$i);return e.splice(0,a<0?e.length:a||1)}function vh({status:e,headers:t}){let a=e===401&&t.get("content-type")?.includes("json"),n=Math.min(Math.abs(Number(t.get("retry-after")))||0,Xi)*1e3;return{...te(`the server answered a poll with ${e}`,a?22:void 0),retryAfterMs:n}}var kh=class{#e;#t;#a="";#r=[new Uint8Array,new Uint8Array];#i=[];#o=[];#n;#s=!1;#l=0;#c=!1;#d=!1;constructor(e,t){this.#e=e.replace(/\/$/,""),this.#t=t,queueMicrotask(()=>this.#t?.open(!1))}get buffered(){return this.#o.reduce((e,{length:t})=>e+t,0)}send(e){if(!this.#t)return;let t=zn(qn(e,1/0)[0]);(t.name==="AUTH"||t.name==="RENEW")&&(this.#a=Se(t.token)),t.name==="RENEW"?(queueMicrotask(()=>this.#t?.message(Dn("RENEWED",t).buffer)),this.#u()):t.name==="PING"?t.wantsAnswer&&this.#f([e]):t.name==="CLOSE"?t.code===0&&this.#c&&this.#f($n([...this.#o,e])):_h.includes(t.name)?(this.#i.push(e),this.#u()):t.name!=="PONG"&&this.#o.push(e),this.#h()}close(){this.#t=void 0,this.#n?.abort()}#u(){this.#s&&(this.#n?.abort(),this.#n=void 0)}#h(){this.#d||(this.#d=!0,(globalThis.document?.hidden?queueMicrotask:setTimeout)(()=>{if(this.#d=!1,!!this.#t)for(this.#n||this.#b();this.#o.length&&this.#l<Bi;)this.#f($n(this.#o))}))}async#b(){let e=$n(this.#i),t=this.#n=new AbortController;this.#s=!e.length;let a=new Pe;for(let i of this.#r)oe().write(a,i);let n=await this.#y("/v1/poll",[a.done(),...e],t);if(!n||t!==this.#n)return;let r=new z(new Uint8Array(n));try{let i=this.#r.map(()=>oe().read(r,0));this.#r=i.map((o,s)=>o.length?o:this.#r[s])}catch{return this.#m(te("the server sent a broken frame"),t)}this.#n=void 0,this.#c=!0,this.#g(n.slice(r.at))}async#f(e){this.#l++;let t=await this.#y("/v1/call",e,new AbortController);this.#l--,t&&this.#g(t)}#g(e){try{this.#t?.message(e)}finally{this.#h()}}async#y(e,t,a){let n=setTimeout(()=>this.#m(te("the server does not answer"),a),Wi);try{let r={authorization:`Bearer ${this.#a}`,"content-type":"application/octet-stream"},i=Uint8Array.from(t.flatMap(c=>[...c])),{signal:o}=a,s=await fetch(this.#e+e,{method:"POST",headers:r,body:i,signal:o,redirect:"manual"});return s.status===200?await s.arrayBuffer():this.#m(vh(s),a)}catch{return this.#m(te("the connection was lost"),a)}finally{clearTimeout(n)}}#m(e,t){t.signal.aborted||this.#t?.closed(e),t.abort()}},Wn={name:"poll",scheme:/^https?:/,open:(e,t)=>new kh(e,t)},Eh=class{startedAt=F();running=new Set;ending;#e;#t;#a;constructor(e,t,a){let n=i=>t[i].name==="webtransport"?wn-Ki:i*wn,r=t.flatMap((i,o)=>e.flatMap(s=>s.filter(c=>i.scheme.test(c)).slice(0,1).map(c=>({gateway:s,url:c}))).filter(({url:s},c,d)=>d.findIndex(l=>l.url===s)===c).map((s,c)=>({...s,adapter:i,at:n(o)+c*Li})));this.#e=r.sort((i,o)=>i.at-o.at),this.#a=a}next(){let e=this.#e.shift();return e?(this.#r((this.#e[0]?.at??0)-e.at),this.running.add(this.#a(e)),!0):!1}accepted(){this.#r(Oi)}failed(e,t,a){return this.running.delete(e),(a||!this.ending)&&(this.ending=t),a&&(this.#e=this.#e.filter(({url:n})=>new URL(n).host!==new URL(e.url).host)),this.running.size>0||this.next()}stop(){clearTimeout(this.#t)}#r(e){this.stop(),this.#e.length&&(this.#t=setTimeout(()=>this.next(),e))}},is=0;function os(e){try{let{iss:t,sub:a,dev:n,tenant:r=0}=JSON.parse(mt(e.split(".")[1]));return JSON.stringify([t,a,n,r])}catch{return""}}var Sh=class{#e;#t;#a=0;#r=0;#i=!1;#o=!1;#n;#s;#l;constructor(e,t,a){this.#e=e,this.#s=t,this.#l=a}take(e){if(e.name==="EXPIRING")this.#a=F()+e.expiresInMs,this.#i||this.#c();else if(e.name==="RENEWED")this.#e=this.#t??this.#e,[this.#t,this.#r,this.#i]=[void 0,0,!1];else if(e.name==="ERROR"&&e.request===is)e.rule>=2&&(this.#t=void 0),this.#d(e.retryAfterMs);else return!1;return!0}stop(){this.#o=!0,clearTimeout(this.#n)}async#c(){this.#i=!0;let e=this.#t??await this.#s().catch(()=>this.#e);if(!this.#o){if(e===this.#e||os(e)!==os(this.#e))return this.#d(0);this.#t=e,this.#l({request:is,token:he(e)})}}#d(e){let t=Math.max(Math.abs(this.#a-F())/2,yn),a=Math.min(yn*2**this.#r++,Gi,t);clearTimeout(this.#n),this.#n=setTimeout(()=>{this.#c()},e+a*(1+Math.random())/2)}},xh=1,Ah={name:"websocket",scheme:/^wss?:/,open(e,t,a){let n=new(a.webSocket??WebSocket)(e,"throng.v1.bin");return n.binaryType="arraybuffer",n.onopen=()=>t.open(!0),n.onmessage=({data:r})=>t.message(r),n.onclose=({code:r})=>t.closed(te("the connection was lost",to(r))),n.onerror=()=>{},{get buffered(){return n.bufferedAmount},send(r){n.readyState===xh&&n.send(r)},close(r){n.onopen=n.onmessage=n.onclose=null,n.close(r===0?1e3:4e3+r)}}}},Th=[es,Ah,Wn],Fn=1,ss=class{invisible;state={status:"offline",reason:"",retryAt:0};#e;#t;#a;#r;#i;#o;#n;#s=Promise.resolve();#l=0;#c=0;#d=0;#u=!1;#h=0;#b;#f;#g=1/0;#y=0;#m=0;#P=0;#I=!1;constructor(e,t){this.#r=e,this.#i=t,this.invisible=!!e.invisible;let a=Th.slice(Bn()?0:1);this.#o=a.filter(({name:n})=>e.transports?.includes(n)??!0),this.#n=new rs(e,t)}get welcome(){return this.#e?.welcome}get isPolling(){return this.#e?.adapter===Wn}get allowance(){return this.#e?this.#C(this.#e):0}#C({welcome:e,sentAt:t,allowance:a}){return e?.rate?Math.min(a+(F()-t)*e.rate/1e3,e.burst):1/0}reconnect(){let e=this.#e,t=F();this.#a&&t-this.#a.startedAt>_i&&this.#S(te("the server does not answer")),e?(this.#O(e),!this.#a&&e.adapter!==this.#o[0]&&this.#k()):!this.#I&&this.state.status!=="connecting"&&(t<this.#P?this.#T(this.#P-t):this.#k())}send(e,t){return!this.#e||this.#p(this.#e,e,t)}expect(){this.#w(pn)}restart(e){this.#e&&this.#A(this.#e,1,e)}close(e="the client was closed"){this.#I=!0,this.#x({status:"closed",reason:e})}#x(e){this.#_(),clearTimeout(this.#f),this.#g=1/0;for(let t of[this.#e,this.#t])t&&this.#E(t,0);this.#e=this.#t=void 0,this.#v(e)}#_(){this.#h++,clearTimeout(this.#b),this.#a?.stop();for(let e of this.#a?.running??[])this.#E(e,0);this.#a=void 0}#v(e){this.state=e,this.#i.state(e)}#N(e){let t=this.#s.then(()=>{let a,n=new Promise((r,i)=>{a=setTimeout(()=>i(new Error("the callback does not answer")),vi)});return Promise.race([this.#r.token({refused:e}),n]).finally(()=>clearTimeout(a))});return this.#s=t.catch(()=>{}),t}async#k(){this.#_();let e=this.#h,t=this.#e;t||this.#v({status:"connecting"});let a;try{a=await this.#N(this.#u)}catch(i){if(e!==this.#h)return;i instanceof Kt&&!t?this.#x({status:"signed-out",reason:i.message}):this.#M(`no token: ${i?.message}`);return}let n=e===this.#h?await this.#n.choose(a):[];if(e!==this.#h)return;let r=t&&!t.isLeaving?this.#o.indexOf(t.adapter):void 0;this.#a=new Eh(n,this.#o.slice(0,r),i=>this.#U(i,a)),this.#w(hn),this.#a.next()||this.#S(te("no gateway is available"))}#U(e,t){let a=F(),n=()=>this.#N(!0).then(s=>(this.#n.update(s),s)),r=new Sh(t,n,s=>this.#p(i,"RENEW",s)),i={...e,renewal:r,startedAt:a,receivedAt:a,sentAt:a,probedAt:0,unconfirmed:0,pingAfter:0,allowance:0},o={open:s=>{s&&this.#a?.accepted();let{ticket:c}=this.#n,d=this.#r.app??"throng-web";this.#p(i,"HELLO",{versionMin:Fn,versionMax:Fn,client:d}),this.#p(i,"AUTH",{invisible:this.invisible,token:he(t),ticket:c})},message:s=>this.#j(i,s),closed:s=>this.#A(i,void 0,s,s.retryAfterMs>0)};try{i.link=e.adapter.open(e.url,o,this.#r)}catch(s){queueMicrotask(()=>o.closed(te(String(s))))}return i}#p(e,t,a){let n=Dn(t,a);return n.length>(e.welcome?.frameMax??mn)?!1:(e.link?.send(n),e.allowance=this.#C(e)-1,e.sentAt=F(),e.unconfirmed+=n.length,!0)}#j(e,t){e.receivedAt=F(),e.probedAt=e.unconfirmed=0,e.isSuspect&&e===this.#e&&(e.isSuspect=e.isLeaving=!1,this.#R(e));try{if(!(t instanceof ArrayBuffer))throw new gt(2);for(let a of qn(new Uint8Array(t),e.welcome?.frameMax??mn)){let n=zn(a);if(n&&this.#D(e,n),!e.link)return}}catch(a){if(!(a instanceof gt))throw a;this.#A(e,a.code,te(a.message))}}#D(e,t){if(t.name==="CLOSE")return this.#A(e,void 0,t,!0);if(!e.welcome){if(t.name!=="WELCOME"||t.version!==Fn)throw new gt(2);return this.#q(e,t)}let a=e===this.#e;switch(t.name){case"PING":t.wantsAnswer&&this.#p(e,"PONG",{nonce:t.nonce});return;case"PONG":return;case"GOAWAY":a&&this.#z(e,t);return;default:(a?!e.renewal.take(t):t.request===void 0)&&this.#i.frame(t)}}#q(e,t){e.welcome=t,e.suspectAfter=Ti+2*(e.receivedAt-e.startedAt),e.startedAt=e.receivedAt,e.allowance=t.burst,e.pingAfter=Math.max(t.heartbeatMs,100)*(.7+.2*Math.random()),this.#n.ticket=t.ticket,this.#n.connected(e.gateway),this.#u=!1,this.#a?.running.delete(e),this.#t&&this.#E(this.#t,0),[this.#e,this.#t]=[e,this.#e],this.#t?.renewal.stop(),e.adapter!==Wn&&(this.#d=0),this.#R(e),this.#w(0),this.#v({status:"online",transport:e.adapter.name}),this.#i.welcome(t)}#R({adapter:e}){this.#_(),e!==this.#o[0]&&this.#L()}#z(e,{afterMs:t,endpoints:a,ticket:n}){e.isLeaving=!0,this.#n.failed(e.gateway),this.#n.redirect(a),this.#n.ticket=n,this.#_(),this.#T(Math.random()*t*.75)}#L(){let e=Math.min(Si*2**this.#d++,xi);this.#T(e*(1+Math.random())/2)}#E(e,t){t!==void 0&&this.#p(e,"CLOSE",te("",t)),e.link?.close(t??0),e.link=void 0,e.renewal.stop()}#A(e,t,a,n=!1){this.#E(e,t);let r=this.#a,i=a.rule>=2;e===this.#t?this.#t=void 0:r?.running.has(e)?(i||this.#n.failed(e.gateway,a.retryAfterMs),i||a.code===24&&!this.#l?this.#S(a):r.failed(e,a,n)||this.#S(r.ending)):e===this.#e&&(this.#e=void 0,F()-e.startedAt>gn&&(this.#l=this.#c=0),i||this.#n.failed(e.gateway),r&&e.isLeaving&&!i?this.#v({status:"connecting"}):this.#K(a,a.retryAfterMs))}#S(e){for(let{gateway:n}of e.rule<2?this.#a.running:[])this.#n.failed(n);let t=this.#e,a=t&&!t.isLeaving;if((e.code===24||!a&&e.rule<2)&&this.#n.rediscover(),!t)return this.#K(e,0);this.#u=e.rule===2,this.#M(e.reason)}#K({code:e,rule:t,reason:a},n){let r=a||wa(e);this.#u=t===2,this.#u&&this.#c++,t===3?this.#x({status:"closed",reason:r}):this.#c>=Ni?this.#x({status:"signed-out",reason:r}):this.#u&&this.#c===1?this.#k():this.#M(r,n)}#M(e,t=0){if(this.#_(),this.#e)return this.#L();let a=Math.min(ki*2**this.#l++,Ei),n=Math.max(t,this.#n.restMs),r=n+Math.random()*a;this.#P=F()+n,this.#T(r),this.#v({status:"offline",reason:e,retryAt:Date.now()+r})}#T(e){clearTimeout(this.#b),this.#b=setTimeout(()=>{this.#k()},e)}#O(e){e.probedAt||(e.probedAt=F(),this.#p(e,"PING",{wantsAnswer:!0,nonce:0}),this.#w(fn))}#w(e){let t=F()+e;t>=this.#g||(clearTimeout(this.#f),this.#g=t,this.#f=setTimeout(()=>this.#H(),e))}#H(){this.#g=1/0;let e=F(),{owedSince:t}=this.#i,a=this.#a&&this.#a.startedAt+hn-e;a!==void 0&&a<=0?this.#S(te("the server does not answer")):a&&this.#w(a);let n=this.#e;if(this.#t&&(!n||!t||e-n.startedAt>Ri)&&(this.#E(this.#t,0),this.#t=void 0),this.#t&&this.#w(100),!n)return;let{probedAt:r,receivedAt:i,unconfirmed:o,link:s}=n,c=Math.min(o/Mi,Ii);if(r&&e-r>=fn+c||t&&e-t>Ci&&!o&&!s.buffered)return this.restart(te("the server does not answer"));let l=t?pn:Ai*n.welcome.heartbeatMs,u=Math.min(r,t?Math.max(t,i)+l:1/0),h=r&&e-u-c;e-this.#m>=Pi&&(this.#y=0),h>=n.suspectAfter&&(this.#m=e);let f=h>=n.suspectAfter*2**this.#y;r-n.startedAt>gn&&f&&!n.isLeaving&&(n.isSuspect=n.isLeaving=!0,this.#y++,this.#n.failed(n.gateway),this.#k());let g=e-n.sentAt>=n.pingAfter?n.pingAfter:0;e+g-i>=l&&this.#O(n),e-n.sentAt>=n.pingAfter&&this.#p(n,"PING",{wantsAnswer:!1,nonce:0});let k=n.probedAt?e:i+l;this.#w(Math.max(Math.min(n.sentAt+n.pingAfter,k)-e,100))}};y();var cs=/(?<![\p{sc=Latn}\p{N}:/]|[\w\])]\[)(?::[a-z0-9_+-]{1,60}:){1,50}(?![\p{sc=Latn}\p{N}:])/gu,ls=e=>e.search(cs)>=0,Ph=e=>/^skin-tone-[2-6]$/.test(e)?String.fromCodePoint(127993+Number(e.at(-1))):void 0,ds=(e,t)=>e.replace(cs,a=>a.replace(/:(.+?):/g,(n,r)=>Ph(r)??t(r)??n).replace(new RegExp("\\ufe0f(?=\\p{EMod})","gu"),""));y();function us({type:e="",width:t,height:a,placeholder:n,waveform:r}){return t&&a&&e.startsWith("video/")?"video":t&&a&&n&&e.startsWith("image/")?"photo":r&&e.startsWith("audio/")?"voice":"file"}function Pa(e){let[t]=e;return t?e.length>1?`${e.length} ${e.every(a=>us(a)==="photo")?"photos":"files"}`:{photo:"Photo",video:"Video",voice:"Voice note",file:t.name??"File"}[us(t)]:""}y();var sv=new RegExp("^(?:\\p{RGI_Emoji}|\\s)+$","v");var cv=new Intl.Segmenter;var Mh=/(?<=\d)\*+(?=\d)|(?<=[A-Za-z)])\*\*(?=\d)|(?<=\w\.)(?<!(?<![\w.*])\*+[^*]*)\*(?=,)|(?<=[A-Za-z\d])\*(?=[A-Za-z\d])|(?<=\/)\*\*?|\*\*?(?=\/\*)|(?<=\w)\*(?=\/)|(?<=\()\*(?=\))|(?<=\.)\*(?=\w)|(?<=\w[./])__\w{1,40}__|__\w{1,40}__(?=\.\w|[(/]| [=!]?= )|(?<== ?["'])__\w{1,40}__/g,Ih=400,[hs,ps]=["﷐","﷑"],Ch=/^ *(?!\* \*[ /])(?:(?:>+|\*) +)+(?=\S)/gm,Nh=/^(?=.*\|)[ |:-]*--[ |:-]*$/gm,Rh=/\[([^[\]]+)\]\((?:https?|mailto):\S+\)/g,Lh=/(`{1,2})([^`].*?)\1|(?<![\w\\/@*~-])(\*{1,3}|_{1,3}|~~)(?![\s*~])(.*?[^\s\\])\3(?![a-z\d*])/gi;function Ma(e){let t=r=>r.replace(Lh,(i,o,s,c,d)=>s??t(d));return e.slice(0,Ih).replace(Mh,r=>r.replaceAll("*",hs).replaceAll("_",ps)).replace(Ch,"").replace(Nh,"").split(/```(?:[\w+#-]*$)?/m).map((r,i)=>i%2?r:t(r.replace(Rh,"$1"))).join("").replaceAll(hs,"*").replaceAll(ps,"_").replace(/[\s\u202a-\u202e]+/g," ").trim().slice(0,200)}var _s=e=>e.unreadable?"Encrypted message":Ma(e.text)||Pa(Sn(e));async function vs(e){let t=ls(e)&&await Promise.resolve().then(()=>(bs(),ys)).catch(()=>{});return t?ds(e,t.emojiOf):e}y();var ks=e=>`/throng-names/${e}`,Dh={titles:{},people:[],members:{}};async function Na(e){return e().catch(()=>{})}var Es=async e=>await Na(async()=>(await caches.match(ks(e)))?.json())??Dh;var Ss=e=>Na(async()=>caches.delete(ks(e)));y();var qh=e=>`/throng-photos/${e}`;var xs=e=>Na(async()=>caches.delete(qh(e)));y();var As=({user:e,channel:t})=>`${e}/${t}`;y();var qt=()=>/^(?!.*Chrome\/).*AppleWebKit/.test(navigator.userAgent);async function Ra(e,t){return(await e.getNotifications().catch(()=>[])).filter(n=>n.tag===t)}async function Xn(e,t,a){if(qt())for(let n of await Ra(e,a.tag))n.close();await e.showNotification(t,a)}y();y();wt();var Uv=2**20;var Yn=Tn;y();pu();Vn();Sa();Me();var Jy=500;async function fu(e,t,a,n){let[r,i,o]=[await gc(),await Ts(t,!0),new Xo],s=()=>{o.expire(Date.now(),""),c.welcome&&o.transmit(Date.now(),c,0,c.allowance)},c=new ss({...e,invisible:!0,transports:["websocket","poll"]},{meta:{},owedSince:0,state(){},welcome:()=>{o.repeat(),s()},frame:u=>{"request"in u&&o.take(u)}}),d=setInterval(s,Jy),l=(u,h)=>{if(u==="ENROLL")return Promise.reject(new Error("the server was restored"));let f=o.add(u,h,!0);return c.welcome?s():c.reconnect(),f};try{let u=new nu(t,r,i,l);await u.load();let h=new hu(u,a);(await h.load()).cursor<n&&await h.catchUp();let f=mc(await u.history.of(a,n));return f&&!f.failure&&!u.trustIn(f.sender)?.offered?{sender:f.sender,text:Se(f.body),attributes:f.attributes}:void 0}finally{clearInterval(d),c.close(),i.close()}}y();function gu({notify:e,isLarge:t}){return e==="mentions"||t&&e==="all"}y();function wi(e,t){let a=Qy(e,t),n=a.at(-1);return n&&(a.findLast(({isMention:r,time:i})=>r&&i>n.time-6e5)??n)}function Qy(e,t){return e.filter(({seq:a,isMessage:n,sender:r,isSilent:i,isDeleted:o,isMention:s,thread:c,threadOnly:d})=>{if(!r||r===t.user||t.blocked.includes(r)||i||o)return!1;let l=t.threads.find(({first:u})=>u===c);return d?l?a>l.read:s:a>t.read&&(s||n&&(!t.hearsOnlyMentions||!!l))})}y();function Zy(e){return e.normalize("NFKD").replace(/[\p{M}\p{C}\s]/gu,"").toLowerCase()}function mu(e){let t=new Map([["you",1],["deletedaccount",1]]),a=e.map(({name:n,displayName:r})=>Zy(r||n));for(let[n,{name:r}]of e.entries())for(let i of new Set([r,a[n]??""]))t.set(i,(t.get(i)??0)+1);return new Map(e.map(({id:n,name:r,displayName:i},o)=>{let s=eb(r)||t.get(a[o]??"")===1&&!a[o]?.includes("@");return[n,s?i||r:`${i||r} (@${r})`]}))}var eb=(e="")=>e.startsWith("deleted-");var ab=3e4,nb=15e3,rb=10,ib=0,ha=new Map;function wu(e){if(!ha.has(e)){let t=_a(e,self.registration.scope);ha.set(e,t),t.then(()=>setTimeout(()=>ha.delete(e),ab),()=>ha.delete(e))}return ha.get(e)}async function yu(e,{titles:t,people:a}){let n={authorization:`Bearer ${await wu(e.user)}`},r=async k=>{let v=await fetch(`v1/${k}`,{headers:n,cache:"no-store",signal:AbortSignal.timeout(nb)});if(!v.ok)throw new Error(`the server answered ${v.status}`);return v.json()},i=r(`channels/${e.channel}`),[o,s]=await Promise.all([ob(e,r,i),i]),{seq:c}=o,{sender:d,text:l}=Yn(e.channel)?await sb(e,o):{sender:o.sender_id,text:cb(o)},{users:u}=await r(`users?ids=${d}`).catch(()=>({users:[]})),h=u.map(({id:k,name:v,display_name:w})=>({id:k,name:v,displayName:w})),f=[...a.filter(({id:k})=>k!==h[0]?.id),...h],g=mu(f).get(d??"")??"Someone";return(Yn(e.channel)?e.channel>="8":s.class==="direct")?{title:g,body:l,seq:c}:{title:s.settings.name||t[e.channel]||"Group",body:`⁨${g}⁩: ${l}`,seq:c}}async function ob({user:e,channel:t,seq:a},n,r){let i=(M,L)=>n(`channels/${t}/events?before=${M+1}&limit=${L}`),[{member:o},{events:s,head:c},d,l]=await Promise.all([r,i(a,50),n("me/blocks"),n(`inbox?limit=${rb}&recent=1&events=1`)]),{threads:u}=s.some(({thread:M})=>M)?await n("threads"):{threads:[]},{read:h=0,notify:f="all",is_large:g=!1}=l.channels.find(({id:M})=>M===t)??{},k={user:e,blocked:d.users.map(({id:M})=>M),read:h,hearsOnlyMentions:gu({notify:f,isLarge:g}),threads:u.filter(M=>M.channel===t)},v=s.map(M=>({event:M,seq:M.seq,time:M.ts,isMessage:M.kind==="message",sender:M.sender_id,isSilent:!!M.silent,isDeleted:M.state==="erased",isMention:!!M.mentions?.some(L=>L===o||L===ib),thread:M.thread,threadOnly:!!M.thread&&!M.also_in_chat})),w=v.map(M=>({...M,isDeleted:!1})),x=(wi(v,k)??wi(w,k))?.event,C=x?.kind==="edit"?(await i(x.target??0,1)).events[0]:x;if(C&&c>=a)return C;throw new Error("there is no such message")}async function sb({user:e,channel:t},{seq:a,state:n,sender_id:r,call:i}){if(n==="erased"||i)return{sender:r,text:i?"Call":"Message deleted"};let o=await fu({url:self.registration.scope,token:()=>wu(e)},e,t,a).catch(()=>{});return o?{sender:o.sender,text:_s(o)||"New message"}:{sender:r,text:"Encrypted message"}}function cb({text:e="",files:t=[],state:a}){if(a==="erased")return"Message deleted";let n=i=>i===void 0?void 0:new Uint8Array,r=t.filter(i=>!i.is_poster).map(i=>({...i,name:i.name?.replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu,"").trim()||void 0,placeholder:n(i.placeholder),waveform:n(i.waveform)}));return Ma(e)||Pa(r)||"New message"}var lb=1e3,db=3e3,ub=1e4,Ct=new Map;self.addEventListener("push",e=>{e.data&&e.waitUntil(hb(e.data.json()))});self.addEventListener("notificationclose",({notification:e})=>_u(e));self.addEventListener("notificationclick",e=>{_u(e.notification),e.notification.close(),e.waitUntil(gb(e.notification.data))});function _u({tag:e,data:t}){Ct.get(e)?.seq===t.seq&&Ct.delete(e)}async function hb(e){let{user:t,channel:a,seq:n}=e,r=As(e);Ct.set(r,e);let[i,o]=await Promise.all([Es(t),bu(t)]),s={title:i.titles[a]??"Throng",body:"New message",seq:n},c=async(h,f)=>{let g=await Promise.all((await vu()).map(L=>ku(L,{...e,type:"asked"}))),k=o&&!await bu(t);k&&await Promise.all([Ss(t),xs(t)]);let v=g.includes("seen"),{title:w,body:x,seq:C}=k?{...s,title:"Throng"}:h,M={body:x,tag:r,renotify:f,icon:"icon.png",data:{user:t,channel:a,seq:C}};!v&&Ct.get(r)===e?await Xn(self.registration,w,M):qt()&&await pb(w,M,v)},d=async h=>({...h,body:await vs(h.body)}),l=o?yu(e,i).then(d,()=>s):s,u=await fb(qt()?ub:db,l,s);await c(u,!0),!qt()&&await l!==u&&await c(await l,!1),Ct.get(r)===e&&Ct.delete(r)}async function pb(e,t,a){let{registration:n}=self,r=(await Ra(n,t.tag)).find(({data:o})=>o?.seq>t.data.seq),i=r&&{body:r.body,data:r.data};if(await Xn(n,r?.title??e,{...t,...i,silent:!0}),a)for(let o of await Ra(n,t.tag))o.close()}function fb(e,t,a){let n,r=new Promise(i=>n=setTimeout(i,e,a));return Promise.race([t,r]).finally(()=>clearTimeout(n))}var bu=e=>io(e).catch(()=>!1);async function gb({user:e,channel:t,seq:a}){for(let n of await vu())if(await ku(n,{type:"opened",user:e,channel:t,seq:a})==="mine"){await n.focus();return}await self.clients.openWindow(`./?user=${e}#/chat/${t}/${a}`)}var vu=()=>self.clients.matchAll({type:"window",includeUncontrolled:!0});function ku(e,t){return new Promise(a=>{let{port1:n,port2:r}=new MessageChannel;n.onmessage=({data:i})=>a(i),setTimeout(a,lb),e.postMessage(t,[r])})}y();y();var mb="/v1/devices/self/push";async function Eu(e,{token:t,url:a}){let{public_key:n}=await Fe(a,"GET","/v1/push"),r=()=>e.pushManager.subscribe({userVisibleOnly:!0,applicationServerKey:n}),i=await r().catch(async o=>{if(o.name!=="InvalidStateError")throw o;return await(await e.pushManager.getSubscription())?.unsubscribe(),r()});await Fe(a,"PUT",mb,i.toJSON(),await t({refused:!1}))}self.addEventListener("pushsubscriptionchange",e=>e.waitUntil(wb()));async function wb(){let e=self.registration.scope;for(let t of await oo())await Eu(self.registration,{url:e,token:()=>_a(t,e)}).catch(()=>{})}y();y();var yi=e=>e.match(/(?<=")assets\/[\w.-]+(?=")/g)??[];var yb=3e3,bb=2,{scope:ft}=self.registration,Su=`throng-app ${ft} `,pa=Su+I.id,xu=e=>e.length>0&&e.every(t=>I.assets.includes(t));async function bi(){let e=await fetch(ft,{cache:"no-cache"});if(!xu(yi(await e.clone().text())))throw new Error("the server has another build");await Promise.all(I.assets.map(Au)),await(await caches.open(pa)).put(ft,e)}async function Au(e){let t=await caches.match(e,{ignoreVary:!0})??await fetch(e);if(!t.ok||t.headers.get("content-type")?.includes("html"))throw new Error(`${e} is missing`);await(await caches.open(pa)).put(e,t)}async function Tu(){let e=(await caches.keys()).filter(t=>t.startsWith(Su)&&t!==pa);await Promise.all(e.slice(0,-bb).map(t=>caches.delete(t)))}function Pu(e){let{request:t}=e;if(t.method!=="GET")return;let a=t.url.replace(/[?#].*/,"");t.mode==="navigate"&&a===ft?e.respondWith(vb(e)):a.startsWith(`${ft}assets/`)&&e.respondWith(_b(t))}async function _b(e){return await caches.match(e,{ignoreVary:!0}).catch(()=>{})??fetch(e)}async function vb(e){let t=await caches.match(ft,{cacheName:pa,ignoreVary:!0}).catch(()=>{});if(!t)return e.waitUntil(bi().catch(()=>{})),fetch(e.request);let a=kb(e.request).catch(()=>t);return e.waitUntil(a),Promise.race([a,new Promise(n=>setTimeout(n,yb,t))])}async function kb(e){let t=await fetch(e);if(t.status>=500)throw new Error("the server is down");if(!t.ok)return t;let a=yi(await t.clone().text());return xu(a)?await(await caches.open(pa)).put(ft,t.clone()).catch(()=>{}):await Promise.all(a.map(Au)),t}self.addEventListener("install",e=>e.waitUntil(bi().then(()=>self.skipWaiting())));self.addEventListener("activate",e=>e.waitUntil(self.clients.claim().then(Tu)));self.addEventListener("fetch",Pu);
