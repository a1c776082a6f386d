var Gi=Object.defineProperty;var U=(e,t,a)=>()=>{if(a)throw a[0];try{return e&&(t=e(e=0)),t}catch(n){throw a=[n],n}};var Ut=(e,t)=>{for(var a in t)Gi(e,a,{get:t[a],enumerable:!0})};var w,d=U(()=>{w={id:"254eed090d",assets:["assets/admin-LMPHKVRC.js","assets/binary-LH3R3M6L-IPXPZESB.js","assets/chunk-22BGERGT.js","assets/chunk-7UB2RUA7.js","assets/chunk-H6DPJJWO.js","assets/chunk-KLAUSKV7.js","assets/chunk-MUSSAFWW.js","assets/chunk-U4PRTZXQ.js","assets/chunk-ZBWRQ52S.js","assets/convert-YI4XMQLV-5NZM2KQS.js","assets/device.wasm-b6b387e0cc.gz","assets/dist-T4GYGRMX.js","assets/emoji-grid-Y327GIFG.js","assets/emojis-SUOW3CLG.js","assets/highlight-O7KTPVID.js","assets/icon-9166a00894.svg","assets/icon-unread-f46090d417.svg","assets/layer-IR2L2O7M-BZOJSFB4.js","assets/links-NU46EJGR.js","assets/main-JY6USJLP.js","assets/markdown-FLCTVP3V.js","assets/matroska-L4VVRVUO-3AMUAN5H.js","assets/metadata-5Y4UUX5D-H27KTWOM.js","assets/more-42NYZOVT.js","assets/movie-UHNPKSM6-DTMMB5LA.js","assets/rest-ar-8d4c3b288d.js","assets/rest-de-4a41bde2bb.js","assets/rest-en-7752fbd3d3.js","assets/rest-es-3726530603.js","assets/rest-fr-429fdf41c1.js","assets/rest-ja-1587083057.js","assets/screen-XCSQMB63.js","assets/start-MKJGKJHH.js","assets/styles-2a0dde013d.css","assets/texts-ar-725c21e34c.js","assets/texts-de-554c2051ff.js","assets/texts-en-9073a68f52.js","assets/texts-es-3454907469.js","assets/texts-fr-fab213ad55.js","assets/texts-ja-395a5efe7c.js","assets/webtransport-O55VOUT3-JVIPTXAP.js"]}});var y,u=U(()=>{y={language:"en",direction:"ltr",source:`the-operator = The operator
member = Member
none = None
group = Group
admin = Admin
encrypted-message = Encrypted message
message-deleted = Message deleted
voice-call = Voice call
video-call = Video call
connecting = Connecting…
you = You
someone = Someone
you-inline = you
new-message = New message
online = Online
file = File
video = Video
photo = Photo
voice-note = Voice note
count-photos =
    { $count ->
        [one] { $count } photo
       *[other] { $count } photos
    }
count-files =
    { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
deleted-account = Deleted account
owner = Owner
offline = Offline.
worker-call = Call
request = Request
edit = Edit
edited = edited
locked = Locked
you-object = you
message = Message
join = Join
leave = Leave
all = All
mentions = Mentions
threads = Threads
server-notices = Server notices
server-new-report = A new report is waiting for a moderator.
server-admin = The admin \`@{ $name }\`
server-password-link = { $maker } has made a link that gives your account a new password. If you did not ask for it, change your password, which ends the link, and tell the operator of this server.
server-provider-link = { $maker } has made a link that moves your account to single sign-on. If you did not ask for it, change your password, which ends the link, and tell the operator of this server.
`}});var v,h=U(()=>{v=[{language:"ar",direction:"rtl",source:`the-operator = المشغّل
member = عضو
none = بلا حد
group = المجموعة
admin = مشرف
encrypted-message = رسالة مشفّرة
message-deleted = حُذفت الرسالة
voice-call = مكالمة صوتية
video-call = مكالمة فيديو
connecting = جارٍ الاتصال…
you = أنت
someone = شخص ما
you-inline = أنت
new-message = رسالة جديدة
online = متصل
file = ملف
video = فيديو
photo = صورة
voice-note = رسالة صوتية
count-photos =
    { $count ->
        [zero] { $count } صورة
        [one] صورة واحدة
        [two] صورتان
        [few] { $count } صور
        [many] { $count } صورة
       *[other] { $count } صورة
    }
count-files =
    { $count ->
        [zero] { $count } ملف
        [one] ملف واحد
        [two] ملفان
        [few] { $count } ملفات
        [many] { $count } ملفًا
       *[other] { $count } ملف
    }
deleted-account = حساب محذوف
owner = مالك
offline = غير متصل.
worker-call = مكالمة
request = طلب
edit = تعديل
edited = معدّلة
locked = مقفل
you-object = حسابك
message = مراسلة
join = انضمام
leave = مغادرة
all = الكل
mentions = الإشارات
threads = السلاسل
server-notices = إشعارات الخادم
server-new-report = هناك بلاغ جديد بانتظار أحد المراقبين.
server-admin = المشرف \`⁦@{ $name }⁩\`
server-password-link = أنشأ { $maker } رابطًا يمنح حسابك كلمة مرور جديدة. إن لم تطلبه، فغيّر كلمة مرورك ليبطل الرابط، وأخبر مشغّل هذا الخادم.
server-provider-link = أنشأ { $maker } رابطًا ينقل حسابك إلى الدخول الموحّد. إن لم تطلبه، فغيّر كلمة مرورك ليبطل الرابط، وأخبر مشغّل هذا الخادم.
`},{language:"de",direction:"ltr",source:`the-operator = Der Betreiber
member = Mitglied
none = Keins
group = Gruppe
admin = Admin
encrypted-message = Verschlüsselte Nachricht
message-deleted = Nachricht gelöscht
voice-call = Sprachanruf
video-call = Videoanruf
connecting = Verbinden…
you = Du
someone = Jemand
you-inline = du
new-message = Neue Nachricht
online = Online
file = Datei
video = Video
photo = Foto
voice-note = Sprachnachricht
count-photos =
    { $count ->
        [one] { $count } Foto
       *[other] { $count } Fotos
    }
count-files =
    { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
deleted-account = Gelöschtes Konto
owner = Inhaber
offline = Offline.
worker-call = Anruf
request = Anfrage
edit = Bearbeiten
edited = bearbeitet
locked = Gesperrt
you-object = dich
message = Nachricht
join = Beitreten
leave = Verlassen
all = Alle
mentions = Erwähnungen
threads = Threads
server-notices = Hinweise des Servers
server-new-report = Eine neue Meldung wartet auf einen Moderator.
server-admin = Der Admin \`@{ $name }\`
server-password-link = { $maker } hat einen Link erstellt, der deinem Konto ein neues Passwort gibt. Wenn du nicht darum gebeten hast, ändere dein Passwort, was den Link ungültig macht, und informiere den Betreiber dieses Servers.
server-provider-link = { $maker } hat einen Link erstellt, der dein Konto auf Single Sign-on umstellt. Wenn du nicht darum gebeten hast, ändere dein Passwort, was den Link ungültig macht, und informiere den Betreiber dieses Servers.
`},{language:"en",direction:"ltr",source:`the-operator = The operator
member = Member
none = None
group = Group
admin = Admin
encrypted-message = Encrypted message
message-deleted = Message deleted
voice-call = Voice call
video-call = Video call
connecting = Connecting…
you = You
someone = Someone
you-inline = you
new-message = New message
online = Online
file = File
video = Video
photo = Photo
voice-note = Voice note
count-photos =
    { $count ->
        [one] { $count } photo
       *[other] { $count } photos
    }
count-files =
    { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
deleted-account = Deleted account
owner = Owner
offline = Offline.
worker-call = Call
request = Request
edit = Edit
edited = edited
locked = Locked
you-object = you
message = Message
join = Join
leave = Leave
all = All
mentions = Mentions
threads = Threads
server-notices = Server notices
server-new-report = A new report is waiting for a moderator.
server-admin = The admin \`@{ $name }\`
server-password-link = { $maker } has made a link that gives your account a new password. If you did not ask for it, change your password, which ends the link, and tell the operator of this server.
server-provider-link = { $maker } has made a link that moves your account to single sign-on. If you did not ask for it, change your password, which ends the link, and tell the operator of this server.
`},{language:"es",direction:"ltr",source:`the-operator = El operador
member = Miembro
none = Ninguno
group = Grupo
admin = Admin
encrypted-message = Mensaje cifrado
message-deleted = Mensaje eliminado
voice-call = Llamada de voz
video-call = Videollamada
connecting = Conectando…
you = Tú
someone = Alguien
you-inline = tú
new-message = Mensaje nuevo
online = En línea
file = Archivo
video = Vídeo
photo = Foto
voice-note = Nota de voz
count-photos =
    { $count ->
        [one] { $count } foto
       *[other] { $count } fotos
    }
count-files =
    { $count ->
        [one] { $count } archivo
       *[other] { $count } archivos
    }
deleted-account = Cuenta eliminada
owner = Propietario
offline = Sin conexión.
worker-call = Llamada
request = Solicitud
edit = Editar
edited = editado
locked = Bloqueado
you-object = tu cuenta
message = Mensaje
join = Unirse
leave = Salir
all = Todos
mentions = Menciones
threads = Hilos
server-notices = Avisos del servidor
server-new-report = Una denuncia nueva espera a un moderador.
server-admin = El administrador \`@{ $name }\`
server-password-link = { $maker } ha creado un enlace que da una contraseña nueva a tu cuenta. Si no lo has pedido, cambia tu contraseña, lo que anula el enlace, y avisa al operador de este servidor.
server-provider-link = { $maker } ha creado un enlace que pasa tu cuenta al inicio de sesión único. Si no lo has pedido, cambia tu contraseña, lo que anula el enlace, y avisa al operador de este servidor.
`},{language:"fr",direction:"ltr",source:`the-operator = L’opérateur
member = Membre
none = Aucune
group = Groupe
admin = Admin
encrypted-message = Message chiffré
message-deleted = Message supprimé
voice-call = Appel vocal
video-call = Appel vidéo
connecting = Connexion…
you = Vous
someone = Quelqu’un
you-inline = vous
new-message = Nouveau message
online = En ligne
file = Fichier
video = Vidéo
photo = Photo
voice-note = Message vocal
count-photos =
    { $count ->
        [one] { $count } photo
       *[other] { $count } photos
    }
count-files =
    { $count ->
        [one] { $count } fichier
       *[other] { $count } fichiers
    }
deleted-account = Compte supprimé
owner = Propriétaire
offline = Hors ligne.
worker-call = Appel
request = Demande
edit = Modifier
edited = modifié
locked = Verrouillé
you-object = vous
message = Message
join = Rejoindre
leave = Quitter
all = Tout
mentions = Mentions
threads = Fils
server-notices = Avis du serveur
server-new-report = Un nouveau signalement attend un modérateur.
server-admin = L’administrateur \`@{ $name }\`
server-password-link = { $maker } a créé un lien qui donne un nouveau mot de passe à votre compte. Si vous ne l’avez pas demandé, changez votre mot de passe, ce qui annule le lien, et prévenez l’opérateur de ce serveur.
server-provider-link = { $maker } a créé un lien qui fait passer votre compte à l’authentification unique. Si vous ne l’avez pas demandé, changez votre mot de passe, ce qui annule le lien, et prévenez l’opérateur de ce serveur.
`},{language:"ja",direction:"ltr",source:`the-operator = 運営者
member = メンバー
none = なし
group = グループ
admin = 管理者
encrypted-message = 暗号化されたメッセージ
message-deleted = 削除されたメッセージ
voice-call = 音声通話
video-call = ビデオ通話
connecting = 接続中…
you = あなた
someone = 誰か
you-inline = あなた
new-message = 新着メッセージ
online = オンライン
file = ファイル
video = 動画
photo = 写真
voice-note = ボイスメッセージ
count-photos = 写真 { $count } 枚
count-files = ファイル { $count } 件
deleted-account = 削除されたアカウント
owner = オーナー
offline = オフライン。
worker-call = 通話
request = リクエスト
edit = 編集
edited = 編集済み
locked = ロック中
you-object = あなた
message = メッセージ
join = 参加
leave = 退出
all = すべて
mentions = メンション
threads = スレッド
server-notices = サーバーからのお知らせ
server-new-report = 新しい報告がモデレーターの対応を待っています。
server-admin = 管理者 \`@{ $name }\`
server-password-link = { $maker } が、あなたのアカウントに新しいパスワードを設定するリンクを作成しました。依頼していない場合は、パスワードを変更してリンクを無効にし、サーバーの運営者に知らせてください。
server-provider-link = { $maker } が、あなたのアカウントをシングルサインオンに移行するリンクを作成しました。依頼していない場合は、パスワードを変更してリンクを無効にし、サーバーの運営者に知らせてください。
`}]});var qa,$t,za,Ua,$a,Da,Ba,Dt,Bt,Ga,Wa,Gt,Fa,Va,Xa,it,Ka,Wt,Ha,Ya,Ft,ot,Ja,je,Za,Qa,en,tn,Vt,an,nn,rn,on,st,lt,sn,ln,cn,dn,un,Xt,hn,gn,fn,mn,pn,_n,Kt,bn,wn,Ht,yn,vn,Pe=U(()=>{"use strict";d();u();h();qa=5e3,$t=3e4,za=3e4,Ua=500,$a=6e4,Da=1e4,Ba=3e5,Dt=2e3,Bt=1.8,Ga=400,Wa=6e4,Gt=5e3,Fa=4,Va=16e3,Xa=6,it=1e3,Ka=6e4,Wt=5e3,Ha=3,Ya=5e3,Ft=4096,ot=3e4,Ja=5e3,je=2,Za=6e4,Qa=18e5,en=8,tn=400,Vt=1e3,an=300,nn=5e3,rn=2e3,on=1e3,st=8,lt=3,sn=864e5,ln=4*st,cn=64,dn=256,un=86400,Xt=1e3,hn=6e4,gn=3,fn=16,mn=20480,pn=35e3,_n=3600,Kt=2e4,bn=100,wn=3e4,Ht=1500,yn=50,vn=2e3});function En(e){return ct.includes(e)?60+ct.indexOf(e):e.startsWith("code_")?Number(e.slice(5)):void 0}function Sn(e){return[20,21,22].includes(e)?2:Xi.includes(e)||ct[e-60]&&e!==65?3:1}function An(e){return e>=4e3?e-4e3:[1002,1007,1009].includes(e)?2:1}var kn,ct,dt,Xi,Le=U(()=>{"use strict";d();u();h();kn=["retry","retry","reauthenticate","give up"],ct=["body_too_large","unsupported","not_found","conflict","unknown_outcome","too_many_inflight","limit","stale_epoch","forbidden","no_target","unchanged","stale_keys","history_unreadable"],dt=e=>ct[e-60]??`code_${e}`;Xi=[0,2,3,4,5,11,23]});var te,xn,ae,Mn,Yt,qe,Se=U(()=>{"use strict";d();u();h();Le();te=(e,t,a="retry",n=0)=>({name:"ThrongError",code:e,message:`${e}: ${t}`,rule:a,retryAfterMs:n}),xn=e=>te(dt(e.code),e.detail||"the server refused this",kn[e.rule],e.retryAfterMs),ae=e=>Object.assign(new Error(e.message),e),Mn=(e="the client was closed")=>ae(te("closed",`${e}; call connect() for a new client`,"give up")),Yt="misconfigured",qe=e=>ae(te(Yt,e,"give up"))});function H(e,t=2){if(!e)throw new Ae(t)}function xe(e){let t=new Uint8Array(e.reduce((n,{length:r})=>n+r,0)),a=0;for(let n of e)t.set(n,a),a+=n.length;return t}function Ue(e){return e.reduce((t,a)=>t+(a+256).toString(16).slice(1),"")}function ht(e,t){let a=e.match(/[0-9a-f]{2}/g)??[];if(a.length!==t||e.length!==2*t)throw new TypeError(`not an id: ${e}`);return Uint8Array.from(a,n=>parseInt(n,16))}function On(...e){let t=new be;for(let a of e)t.varint(a);return t.done()}var Ki,Hi,Yi,Tn,Ae,ze,_e,ut,J,be,ce=U(()=>{"use strict";d();u();h();Ki=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0}),Hi=new TextDecoder("utf-8",{ignoreBOM:!0}),Yi=new TextEncoder,Tn=2**53-1,Ae=class extends Error{code;constructor(e){super("the server sent a broken frame"),this.code=e}};ze=e=>Yi.encode(e),_e=e=>Hi.decode(e),ut=e=>atob(e.replace(/-/g,"+").replace(/_/g,"/"));J=class{constructor(e){this.bytes=e}bytes;at=0;get left(){return this.bytes.length-this.at}take(e){return H(e<=this.left),this.at+=e,this.bytes.subarray(this.at-e,this.at)}uint(e){return this.take(e).reduce((t,a)=>t*256+a,0)}wideVarint(){let e=1<<(this.bytes[this.at]>>6),t=BigInt.asUintN(8*e-2,BigInt(`0x${Ue(this.take(e))}`));return H(e===1||t>>BigInt(4*e-2)),t>Tn?t:Number(t)}varint(e=Tn,t){let a=this.wideVarint();return H(a<=e,t),a}count(e){return this.varint(e,66)}text(e){let t=this.take(this.count(e));try{return Ki.decode(t)}catch{throw new Ae(3)}}},be=class{flags=0;#e=[];put(e){for(let t of e)this.#e.push(t)}uint(e,t){for(;e--;)this.#e.push(Number(BigInt(t)>>BigInt(8*e)&255n))}varint(e){let t=e<64?0:e<16384?1:e<1073741824?2:3,a=1<<t;this.uint(a,BigInt(e)+(BigInt(t)<<BigInt(8*a-2)))}done(){return Uint8Array.from(this.#e)}}});var Cn,jn,Pn,Ln,qn=U(()=>{"use strict";d();u();h();Cn=6,jn=16,Pn=10,Ln=64});function aa(e){let t=e.attributes.get(Cn);return t?(ta.has(t)||ta.set(t,eo(new J(t))),ta.get(t)):Qi}function eo(e){let t=[];return na(()=>{for(let a=0;e.left&&a<Pn;a++){let n=Ue(e.take(jn)),r=to(new J(e.take(e.varint()))),[i,o]=[ao(n,r),t.at(-1)],s=r.has(9)&&o?.type?.startsWith("video/")&&!o.poster;t.push(s?{...t.pop(),poster:i}:i)}}),t}function to(e){let t=new Map;return na(()=>{for(;e.left;)t.set(e.varint(),e.take(e.varint()))}),t}function ao(e,t){let a=r=>_e(t.get(r)??new Uint8Array),n=(r,i)=>t.has(r)&&na(()=>new J(t.get(r)).varint(i))||void 0;return{id:e,name:a(1).replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu,"").replace(/\s+/g," ").trim()||void 0,type:/^[\w.+-]+\/[\w.+-]+/.exec(a(2))?.[0].toLowerCase(),size:n(3,2**50),width:n(4,65535),height:n(5,65535),placeholder:t.get(6),durationMs:n(7,2**32),waveform:t.get(8)?.subarray(0,Ln),...t.has(10)&&{key:t.get(10)}}}function na(e){try{return e()}catch{return}}var Qi,ta,zn=U(()=>{"use strict";d();u();h();qn();ce();Qi=[],ta=new WeakMap});function Un(e,t){let a=new J(e.get(t)??no),n=[];for(;a.left;)n.push(a.varint());return n}var no,$n=U(()=>{"use strict";d();u();h();ce();no=new Uint8Array});var Dn,Bn,Gn,ra=U(()=>{"use strict";d();u();h();Dn=e=>e.endsWith("e2e2e2e2e2"),Bn=["member","owner","admin","reader"],Gn=(e,t)=>(e&t)/(t&-t)});var Tc,we,Wn,Fn=U(()=>{"use strict";d();u();h();Tc=2**30,we=e=>new Promise((t,a)=>{e.onsuccess=()=>t(e.result),e.onerror=()=>a(e.error)}),Wn=class{constructor(e,t=()=>{}){this.onErased=t,this.#a(e)}onErased;#e;#t;isClosed=!1;#a(e){this.#e=e,e.onversionchange=()=>this.close(),e.onclose=()=>{this.#r().catch(()=>{})},this.isClosed&&e.close()}#r(){if(this.#t)return this.#t;let e=indexedDB.open(this.#e.name,this.#e.version);return e.onupgradeneeded=()=>{e.transaction.abort(),this.onErased()},this.#t=we(e).finally(()=>this.#t=void 0).then(t=>this.#a(t))}async use(e,t,a){let n=this.#e.objectStoreNames[0],r=()=>e(this.#e.transaction(n,t,{durability:a?"strict":"relaxed"}).objectStore(n));try{return r()}catch(i){if(this.isClosed||i.name!=="InvalidStateError")throw i;return this.#r().then(r)}}close(){this.isClosed=!0,this.#e.close()}}});function F(e,t){let a=Object.entries(e),n=a.reduce((r,[,{mask:i=0}])=>r|i,0);return{read(r,i){H(!(i&~n));let o={};for(let[s,c]of a)o[s]=c.read(r,i,o);return H(!t||t(o)),o},write(r,i){for(let[o,s]of a)s.write(r,i[o])}}}function dr(e,t){return e.name==="RESET"?e.about===(t==="SYNC"?1:0):e.name==="ERROR"||e.name===so[t]}function De(e,t){let a=ha[e],n=new be;a.write(n,t);let r=n.done();return xe([On(r.length+2),Uint8Array.of(a.type,n.flags),r])}function Te(e,t){let a=new J(e),n=[];for(;a.left;){let r=a.wideVarint();H(r<=t,4),H(r>=2),n.push(a.take(r))}return n}function co(e){let t=e.uint(1),a=e.uint(1);return H(t),a&128&&e.take(e.varint()),[t,a&-129]}function Be(e,t=new J(e)){let[a,n]=co(t),r=lo.get(a);return r&&{name:r,...ha[r].read(t,n)}}var _,ua,g,Z,I,de,er,tr,ue,ar,k,$e,X,nr,Me,rr,Vn,fe,N,ir,B,ye,G,or,sr,ee,mt,ia,Xn,ro,Kn,Hn,io,ca,_t,da,lr,Yn,oa,pt,Jn,cr,oo,Zn,sa,la,Qn,ha,so,lo,bt=U(()=>{"use strict";d();u();h();ra();ce();_=(e,t,a)=>({type:e,...F(t,a)}),ua=e=>({read:t=>t.varint(e),write:(t,a)=>t.varint(a)}),g=ua(),Z=ua(2**16-1),I=ua(2**32-1),de={read:e=>e.wideVarint(),write:(e,t)=>e.varint(t)},er=e=>({read:t=>t.uint(e),write:(t,a)=>t.uint(e,a)}),tr=er(1),ue=er(6),ar=e=>({read:t=>Ue(t.take(e)),write:(t,a)=>t.put(ht(a,e))}),k=ar(16),$e=ar(8),X=(e=2**32)=>({read:t=>t.take(t.count(e)).slice(),write(t,a){t.varint(a.length),t.put(a)}}),nr=e=>({read:t=>t.text(e),write:(t,a)=>X().write(t,ze(a))}),Me=nr(256),rr=nr(64),Vn={read:e=>e.take(e.left).slice(),write:(e,t)=>e.put(t)},fe=(e,t)=>({read(a){let n=e[a.uint(1)]??t;return H(n!==void 0),n},write:(a,n)=>a.uint(1,e.indexOf(n))}),N=(e,t)=>({read(a){let n=a.count(e);return H(n<=a.left),Array.from({length:n},()=>t.read(a,0))},write(a,n){a.varint(n.length);for(let r of n)t.write(a,r)}}),ir=(e,t)=>({mask:e,read(a,n){let r=Gn(n,e);return H(r<=t),r},write:(a,n)=>{a.flags|=n*(e&-e)}}),B=e=>({mask:e,read:(t,a)=>!!(a&e),write:(t,a)=>{t.flags|=a?e:0}}),ye=e=>ir(3,e),G=(e,t)=>({read:(a,n)=>e.includes(n&3)?t.read(a,n):void 0,write:(a,n)=>{e.includes(a.flags&3)&&t.write(a,n)}}),or=(e,t)=>({mask:e,read:(a,n)=>n&e?t.read(a,0):void 0,write(a,n){n!==void 0&&(a.flags|=e,t.write(a,n))}}),sr=(e,t)=>({read:a=>({...e.read(a,0),...t.read(a,a.uint(1))}),write(a,n){e.write(a,n);let r=new be;t.write(r,n),a.uint(1,r.flags),a.put(r.done())}}),ee=g,mt=X(16384),ia=X(768),Xn={id:de,pieces:I,commitBytes:I,added:N(800,I),data:mt},ro={ENROLL:_(37,{replaces:B(1),request:ee,batch:g,lastResort:ia,packages:N(16,ia)}),DEVICES:_(38,{request:ee,user:k}),CLAIM:_(39,{request:ee,user:k,known:N(20,I)}),KEYS:_(40,{request:ee,channel:k,key:I}),COMMIT:_(41,{request:ee,channel:k,keyEpoch:g,changes:g,piece:I,...Xn}),READ_COMMIT:_(42,{request:ee,channel:k,keyEpoch:g,piece:I}),ARCHIVE:_(43,{request:ee,segment:mt,signature:X(64)}),READ_ARCHIVE:_(44,{request:ee,from:g}),RELAY:_(45,{request:ee,channel:k,data:mt}),DEVICE_LIST:_(102,{request:ee,userKey:X(32),devices:N(20,F({device:$e,stock:I,package:ia}))}),KEY_STATE:_(104,{stale:B(1),request:ee,keyEpoch:g,oldest:g,changes:g,head:g,firstEpoch:g,firstSeq:g,tenant:I,members:N(250,F({user:k,changed:fe([!1,!0])}))}),COMMIT_PIECE:_(106,{request:ee,...Xn}),ARCHIVE_PAGE:_(108,{request:ee,next:g,segments:N(64,mt)})},Kn={channel:k,user:k,device:$e,call:g,kind:Me,body:X(16384)},Hn={video:B(1),request:g,channel:k},io={SIGNAL:_(34,{request:g,...Kn}),CALL:_(35,{...Hn,action:fe(["start","join","leave"]),call:g,party:I}),SIGNALED:_(76,Kn),CALL_STATE:_(99,{...Hn,call:g,participants:N(4,F({user:k,device:$e,party:I}))})},ca={mask:7,read(e,t){if((t&7)<7)return t&7;let a=e.uint(1);return H(a>=7),a},write(e,t){e.flags|=Math.min(t,7),t>=7&&e.uint(1,t)}},_t={read(e){let t=new Map,a=new J(e.take(e.count(1024)));for(let n=-1;a.left;){let r=a.varint(65535);H(r>n),t.set(n=r,a.take(a.varint()).slice())}return t},write(e,t){let a=new be;for(let[n,r]of[...t].sort(([i],[o])=>i-o))a.varint(n),a.varint(r.length),a.put(r);X().write(e,a.done())}},da={mask:8,read(e,t){if(!(t&8))return new Map;let a=_t.read(e,0);return H(a.size),a},write(e,t){t.size&&(e.flags|=8,_t.write(e,t))}},lr=or(16,F({device:$e,clientMsgId:de})),Yn=ir(12,3),oa=fe(Bn,"reader"),pt=fe(["direct","group","open"],"open"),Jn={status:fe(["unknown","online","offline"],"unknown"),lastActiveAt:ue},cr=F({kind:ca,sender:I,ts:ue,origin:lr,attributes:da,body:X()}),oo=sr(F({}),cr),Zn=sr(F({seq:g}),cr),sa=F({seq:g,state:fe(["sent","edited","erased"]),by:g,replies:I,reactions:N(32,F({emoji:rr,count:I,own:fe([!1,!0])}))}),la={request:g,channel:k,user:k},Qn={channel:k,state:tr,class:pt,peer:{read:(e,t,a)=>a?.class==="direct"?k.read(e,0):void 0,write:(e,t)=>t&&k.write(e,t)},head:g,messages:g,read:g,readMessages:g,own:g,mentions:g,replies:g,replyMentions:g,mutedUntil:g,userSeq:g},ha={HELLO:_(1,{versionMin:Z,versionMax:Z,client:Me}),AUTH:_(2,{invisible:B(1),token:X(),ticket:X()}),PUBLISH:_(3,{kind:ca,try:B(32),channel:k,clientMsgId:de,oldest:de,after:or(64,de),attributes:da,body:Vn}),UNSUBSCRIBE:_(4,{channel:k}),READ:_(5,{received:B(1),channel:k,seq:g,messages:g}),TYPING:_(6,{stopped:B(1),channel:k}),PING:_(8,{wantsAnswer:B(1),nonce:de}),PONG:_(9,{nonce:de}),CLOSE:_(10,{rule:Yn,code:Z,retryAfterMs:I,reason:Me}),FETCH:_(16,{request:g,freshness:ye(2),current:B(4),channel:k,after:g,epoch:g,limit:Z,atLeast:G([1],g)}),HISTORY:_(46,{request:g,freshness:ye(2),forward:B(4),channel:k,position:g,epoch:g,limit:Z,atLeast:G([1],g)}),SYNC:_(17,{newest:B(1),request:g,after:g,epoch:g,limit:Z}),SUBSCRIBE:_(18,{digests:B(1),request:g,channel:k,after:g,epoch:g}),CREATE:_(19,{request:g,channel:k,class:pt,members:N(200,k)}),OPEN:_(20,{encrypted:B(1),request:g,peer:k}),JOIN:_(21,la),LEAVE:_(22,la),MEMBERS:_(23,{list:ye(2),request:g,channel:k,after:I,limit:Z}),PRESENCE:_(24,{invisible:B(1),request:g,users:N(200,k)}),DESCRIBE:_(25,{request:g,channel:k}),CONFIGURE:_(26,{request:g,channel:k,settings:_t}),MODERATE:_(27,{measure:ye(2),...la,role:G([0],oa),until:G([1,2],ue)}),FLAG:_(28,{request:g,channel:k,flag:tr,value:g}),MENTIONS:_(29,{request:g,before:g,limit:Z}),LIST:_(32,{selection:ye(2),request:g,channel:k,limit:Z,before:G([0,1],g),first:G([1],g),since:G([2],ue)}),RENEW:_(33,{request:g,token:X()}),ONLINE:_(36,{request:g,channel:k,users:N(1e3,k)}),WELCOME:_(64,{version:Z,versionMax:Z,server:Me,user:k,device:$e,heartbeatMs:I,bodyMax:I,frameMax:I,inflightMax:Z,requestsMax:Z,subscriptionsMax:I,rate:I,burst:I,epoch:g,timeMs:ue,ticket:X(256)}),ACK:_(65,{duplicate:B(1),channel:k,clientMsgId:de,seq:g,ts:ue}),ERROR:_(66,{scope:ye(2),rule:Yn,request:G([1],g),channel:G([2],k),clientMsgId:G([2],de),code:Z,retryAfterMs:I,detail:Me}),DELIVER:_(67,{kind:ca,channel:k,seq:g,sender:I,ts:ue,origin:lr,attributes:da,body:Vn}),LAGGED:_(68,{all:B(1),channel:G([0],k),head:G([0],g),userSeq:G([1],g)}),RESET:_(69,{about:ye(2),request:G([0,1],g),channel:G([0,2],k),epoch:G([0,1],g),floor:G([0],g),head:G([0],g),userSeq:G([1],g)}),GOAWAY:_(70,{afterMs:I,endpoints:N(8,Me),ticket:X(256)}),READ_UPDATE:_(71,Qn),TYPING_UPDATE:_(72,{channel:k,members:N(16,I)}),EXPIRING:_(73,{expiresInMs:I}),PAGE:_(80,{request:g,channel:k,head:g,first:g,messages:g,events:N(200,oo),changes:N(200,sa)},e=>!e.first==!e.events.length),HISTORY_PAGE:_(110,{more:B(1),request:g,channel:k,head:g,after:g,last:g,messages:g,events:N(200,Zn),changes:N(200,sa)},({head:e,after:t,last:a,events:n,changes:r})=>r.every(i=>n.some(({seq:o})=>o===i.seq))&&t<=a&&a<=e&&n.every(({seq:i},o)=>i>(n[o-1]?.seq??t)&&i<=a)),SYNCED:_(81,{more:B(1),request:g,cursor:g,entries:N(200,F(Qn))}),SUBSCRIBED:_(82,{request:g,channel:k,head:g,messages:g,member:I}),CHANNEL:_(83,{request:g,channel:k,class:pt,head:g,member:I}),MEMBERS_PAGE:_(87,{more:B(1),request:g,channel:k,members:N(200,F({member:I,user:k,role:oa,until:ue}))}),PRESENCE_UPDATE:_(88,{change:B(1),request:G([0],g),users:N(200,F({user:k,...Jn}))}),SETTINGS:_(89,{request:g,channel:k,class:pt,head:g,member:I,role:oa,until:ue,settings:_t}),FLAGGED:_(92,{request:g}),MENTIONS_PAGE:_(93,{more:B(1),request:g,mentions:N(200,F({number:g,channel:k,seq:g}))}),SEEN_BY:_(94,{channel:k,marks:N(100,F({member:I,read:g,received:g}))}),LISTED:_(96,{more:B(1),request:g,channel:k,head:g,events:N(50,Zn),changes:N(50,sa)}),RENEWED:_(97,{request:g}),ONLINE_LIST:_(100,{request:g,states:N(1e3,F(Jn))}),DIGEST:_(74,{channel:k,after:g,last:g,tallies:N(200,F({seq:g,target:g,emoji:rr,count:I,own:fe(["none","added","removed"])}))}),AUDIENCE:_(75,{channel:k,members:I,online:I,reads:N(32,F({seq:g,count:I}))}),...io,...ro},so={FETCH:"PAGE",HISTORY:"HISTORY_PAGE",SYNC:"SYNCED",SUBSCRIBE:"SUBSCRIBED",CREATE:"CHANNEL",OPEN:"CHANNEL",JOIN:"CHANNEL",LEAVE:"CHANNEL",MEMBERS:"MEMBERS_PAGE",PRESENCE:"PRESENCE_UPDATE",DESCRIBE:"SETTINGS",CONFIGURE:"CHANNEL",MODERATE:"CHANNEL",FLAG:"FLAGGED",MENTIONS:"MENTIONS_PAGE",LIST:"LISTED",ONLINE:"ONLINE_LIST",SIGNAL:"FLAGGED",CALL:"CALL_STATE",ENROLL:"FLAGGED",DEVICES:"DEVICE_LIST",CLAIM:"DEVICE_LIST",KEYS:"KEY_STATE",COMMIT:"FLAGGED",READ_COMMIT:"COMMIT_PIECE",ARCHIVE:"FLAGGED",RELAY:"FLAGGED",READ_ARCHIVE:"ARCHIVE_PAGE"},lo=new Map(Object.entries(ha).map(([e,{type:t}])=>[t,e]))});function C(){let e=Date.now();return hr+=Math.max(ur-e,0),ur=e,e+hr}var ur,hr,wt=U(()=>{"use strict";d();u();h();ur=0,hr=0});function Ge({name:e,fields:t,expires:a}){let{limit:n=0}=t;return a.watchers===0&&e!=="MEMBERS"&&n>1?n:0}var uo,ho,gr,fr=U(()=>{"use strict";d();u();h();bt();wt();Pe();Se();uo=class{#e=[];#t=!1;answered(e,t,a){this.#t=a-t>Ht,this.#e=[...this.#a(a),[a,e]]}room(e,t){return!this.#t&&t<=Ht?1/0:this.#a(e).reduce((a,[,n])=>a+n,yn)}#a(e){return this.#e.filter(([t])=>e-t<vn)}};ho=(e,t)=>t+Math.random()*Math.min(50*2**e,5e3),gr=class{#e=new Map;#t=new uo;#a=0;get open(){return[...this.#e.values()].filter(({at:e})=>e===1/0).length}add(e,t,a){return new Promise((r,i)=>{let o=a===!0?C()+wn:1/0;this.#e.set(++this.#a,{name:e,fields:t,resolve:r,reject:i,deadline:o,expires:a,at:0,sentAt:0,tries:0})})}expire(e,t){let a=1/0;for(let[n,{deadline:r,reject:i}]of this.#e)r>e?a=Math.min(a,r):(this.#e.delete(n),i(ae(te("timeout",t||"the server does not answer"))));return a}transmit(e,t,a,n){let r=1/0,i=this.#t.room(e,t.handshakeMs);for(let o of i<1/0?this.#e.values():[])o.at===1/0&&(i-=Ge(o));for(let[o,s]of this.#e)s.at<=e&&n>(s.expires.watchers===0?a:0)&&(i>0||!Ge(s))&&(n--,i-=Ge(s),[s.at,s.sentAt]=[1/0,e],t.send(s.name,{...s.fields,request:o})),r=Math.min(r,s.at);return r}take(e){let t=this.#e.get(e.request);return!t||!dr(e,t.name)?!1:e.name==="ERROR"&&e.rule!==3?(t.at=C()+ho(t.tries++,e.retryAfterMs),!0):(this.#e.delete(e.request),Ge(t)&&this.#t.answered(Ge(t),t.sentAt,C()),e.name==="ERROR"?t.reject(ae(xn(e))):t.resolve(e),!0)}repeat(){for(let e of this.#e.values())e.at=0}fail(e,t){for(let[a,{deadline:n,reject:r}]of this.#e)(t||n<1/0)&&this.#e.delete(a)&&r(e)}}});var K,yt=U(()=>{"use strict";d();u();h();Le();K=(e,t=1)=>({code:t,rule:Sn(t),retryAfterMs:0,reason:e})});var _r={};Ut(_r,{open:()=>mo});function ga(e,t){let a=t+(1<<(e[t]>>6));if(!(a>e.length))return[a,e.subarray(t+1,a).reduce((n,r)=>n*256+r,e[t]&63)+a]}function mo(e,t){let[a,...n]=e.replace("quic","https").split("#"),r=n.map(M=>({algorithm:"sha-256",value:new Uint8Array(ht(M,32))})),i=new WebTransport(`${a}/v1/wt`,n.length?{serverCertificateHashes:r}:{}),o,s,c=!1,f=0,p=0,b=i.closed.then(({closeCode:M})=>M,()=>1);async function T(){await i.ready;let M=await i.createBidirectionalStream();if(c)return;o=M.writable.getWriter(),t.open(!0),A().catch(()=>{});let z=M.readable.getReader();for(let W=new Uint8Array;;){let{value:x}=await z.read();if(!x||c)return;let D=xe([W,x]),V=0;for(let Y;V<D.length&&(Y=ga(D,V))&&!(Y[1]>D.length&&Y[1]-Y[0]<=fo);V=Y[1])D[Y[0]]===mr&&p++;W=D.subarray(V),W.length&&t.progress(),V&&j(D.slice(0,V))}}async function A(){let M=i.datagrams;s=(M.createWritable?.()??M.writable).getWriter();let z=M.readable.getReader();for(let W=0;;){let{value:x}=await z.read();if(!x||c)return;let D=new J(x),[V,Y]=[D.varint(),D.varint()],se=D.take(D.left);V<=W||Y<p&&se[ga(se,0)[0]]===mr||(W=V,j(se.slice()))}}function j({buffer:M}){try{t.message(M)}catch(z){reportError(z)}}function q(M){try{i.close({closeCode:M})}catch{}}let $=()=>new Promise(M=>setTimeout(M,3*pr,1));return T().catch(()=>{}).then(()=>c?void 0:Promise.race([b,$()])).then(M=>c||t.closed(K("the connection was lost",M))),{get buffered(){return f},send(M){if(s&&M[ga(M,0)[0]]===go)return void s.write(M).catch(()=>{});if(!o)return;let{length:z}=M;f+=z,o.write(M).then(()=>f-=z,()=>{})},close(M){c=!0;let z=setTimeout(q,o?pr:0,M);o?.close().catch(()=>{}),b.then(()=>clearTimeout(z))}}}var go,mr,fo,pr,br=U(()=>{"use strict";d();u();h();yt();ce();go=6,mr=88,fo=1<<24,pr=1e3});var Yr,Hr=U(()=>{Yr=`😀|grinning face|cheerful cheery grin happy laugh nice smile smiling teeth||grinning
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
🏴󠁧󠁢󠁷󠁬󠁳󠁿|flag: Wales|gbwls||flag-wales wales`});var hs,gs,It,Rt,Jr=U(()=>{"use strict";d();u();h();hs=`👍 ❤️ 😂 🎉 🙏 👀 ✅ 🔥 👎 👏 👋 💪 🤝 🤞 🤷 🤦 😀 😄 😊 🙂 😉 😍 😎 🥳 🤔 😅 😬 🙄 😢 😭 😱 😡
💯 ✨ 🚀 💡 ⭐ ❌ ⚠️ ❓ ☕ 🍕 🎂 🎁 🏆 📌 ⏰ 🐛`.split(/\s/),gs=200,It=e=>` ${e.toLowerCase().replace(/[\s:,_-]+/g," ").trim()}`,Rt=class{groups;common;#e;#t;constructor(t){this.groups=t.split(`

`).map(n=>n.split(`
`).map(r=>{let[i="",o="",s="",c="",f=""]=r.split("|");return{char:i,name:o,words:`${It(o)} ${s}`,light:c,codes:f.split(" ").filter(Boolean)}}));let a=this.groups.flat();this.common=hs.flatMap(n=>a.find(r=>r.char===n)??[]),this.#e=[...new Set([...this.common,...a])],this.#t=new Map(this.#e.flatMap(n=>n.codes.map(r=>[r,n])))}withCode(t){return this.#t.get(t)}completing(t){let a=i=>+(i===t)+Number(i.startsWith(t)),n=[...this.#t].filter(([i])=>`_${i}`.includes(`_${t}`)).sort(([i],[o])=>a(o)-a(i)),r=new Set;return n.filter(([,i])=>!r.has(i)&&r.add(i))}find(t){let a=It(t),n=a.split(/(?= )/),r=({name:o})=>+(It(o)===a)+Number(It(o).startsWith(a));return this.#e.filter(o=>o.char===t.trim()||n.every(s=>o.words.includes(s))).sort((o,s)=>r(s)-r(o)).slice(0,gs)}}});var Qr={};Ut(Qr,{emojiOf:()=>fs,emojis:()=>Zr});var Zr,fs,ei=U(()=>{"use strict";d();u();h();Hr();Jr();Zr=new Rt(Yr),fs=e=>Zr.withCode(e)?.char});async function li(e,t=!1,a){let n=indexedDB.open(bs(e));n.onupgradeneeded=()=>t?n.transaction.abort():n.result.createObjectStore(_s);let r=new Wn(await we(n),a),i=Math.random();t||await r.use(s=>we(s.put(i,"owner")),"readwrite");let o=(s,c)=>new Promise((f,p)=>{let[{transaction:b},T]=[s,s.get("owner")];T.onsuccess=()=>T.result===i||b.abort();for(let[A,j]of c)j===void 0?s.delete(A):s.put(j,A);b.oncomplete=()=>f(),b.onabort=()=>p(b.error??Mn("another tab has the keys"))});return{get:(...s)=>r.use(c=>Promise.all(s.map(f=>we(c.get(f))))),async scan(s,c,f){let p=IDBKeyRange.bound(c??s,`${s}~`,c!==void 0),[b,T]=await r.use(A=>Promise.all([we(A.getAllKeys(p,f)),we(A.getAll(p,f))]));return b.map((A,j)=>[A,T[j]])},write:(s,c)=>r.use(f=>o(f,s),"readwrite",c),close:()=>r.close()}}var _s,bs,ci=U(()=>{"use strict";d();u();h();Fn();Se();_s="rows",bs=e=>`throng-keys-${e}`});var ws,di,ui=U(()=>{"use strict";d();u();h();ws=Object.defineProperty,di=(e,t)=>{for(var a in t)ws(e,a,{get:t[a],enumerable:!0})}});var hi={};Ut(hi,{packed:()=>ys});var ys,gi=U(()=>{"use strict";d();u();h();ys=()=>fetch("assets/device.wasm-b6b387e0cc.gz")});function Es({parts:e,...t}){let a=new Map(e.attributes);try{for(let n of[1,3,2])Un(a,n);return{...t,...e,attributes:a}}catch{return{...t,kind:e.kind,...ks,failure:"damaged"}}}function xs(){return Date.now()}function Ms(){return{__proto__:null,"./device_bg.js":{__proto__:null,__wbg_Error_02b8ce375795f720:function(t,a){return Error(he(t,a))},__wbg_Number_6570ac8c87e3ba49:function(t){return Number(t)},__wbg___wbindgen_boolean_get_7667a6a5929bff55:function(t){let a=t,n=typeof a=="boolean"?a:void 0;return oe(n)?16777215:n?1:0},__wbg___wbindgen_debug_string_ad5ded44070a42e5:function(t,a){let n=yi(a),r=R(n,l.__wbindgen_malloc,l.__wbindgen_realloc),i=S;pe().setInt32((t>>>0)+4,i,!0),pe().setInt32((t>>>0)+0,r,!0)},__wbg___wbindgen_in_0106b6095ecd49ed:function(t,a){return t in a},__wbg___wbindgen_is_function_93e4d34929e77742:function(t){return typeof t=="function"},__wbg___wbindgen_is_object_ed9799f5886d009e:function(t){let a=t;return typeof a=="object"&&a!==null},__wbg___wbindgen_is_undefined_0f0b54445780118d:function(t){return t===void 0},__wbg___wbindgen_jsval_loose_eq_8058a41db59058e6:function(t,a){return t==a},__wbg___wbindgen_number_get_07fa39051e7de697:function(t,a){let n=a,r=typeof n=="number"?n:void 0;pe().setFloat64((t>>>0)+8,oe(r)?0:r,!0),pe().setInt32((t>>>0)+0,!oe(r),!0)},__wbg___wbindgen_string_get_034cf9622094c65b:function(t,a){let n=a,r=typeof n=="string"?n:void 0;var i=oe(r)?0:R(r,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S;pe().setInt32((t>>>0)+4,o,!0),pe().setInt32((t>>>0)+0,i,!0)},__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(t,a){throw new Error(he(t,a))},__wbg__wbg_cb_unref_ab6f575739c988e0:function(t){t._wbg_cb_unref()},__wbg_ask_43a27ec7d9b33cad:function(t,a,n,r,i){var o=jt(a,n).slice();l.__wbindgen_free(a,n*1,1);let s;return r!==0&&(s=he(r,i),l.__wbindgen_free(r,i*1,1)),t.ask(o,s)},__wbg_call_4073268fc3103920:function(){return Je(function(t,a){return t.call(a)},arguments)},__wbg_call_7d3ce3f94da3e920:function(){return Je(function(t,a,n){return t.call(a,n)},arguments)},__wbg_clockOffset_8ebcb19360526ddb:function(t){return t.clockOffset()},__wbg_done_21a969b4bf5772fb:function(t){return t.done},__wbg_epoch_b4119add52c3b94a:function(t){return t.epoch()},__wbg_from_f741e2e8467abdf2:function(t){return Array.from(t)},__wbg_getRandomValues_2dd18d196cda08aa:function(){return Je(function(t,a){globalThis.crypto.getRandomValues(jt(t,a))},arguments)},__wbg_getTimezoneOffset_0b2878da35e86113:function(t){return t.getTimezoneOffset()},__wbg_get_3725b6c1ab262b60:function(){return Je(function(t,a){return Reflect.get(t,a)},arguments)},__wbg_get_unchecked_c433d9bd21adda30:function(t,a){return t[a>>>0]},__wbg_get_with_ref_key_fc601247060b7204:function(t,a){return t[a]},__wbg_instanceof_ArrayBuffer_401a52be8adfc044:function(t){let a;try{a=t instanceof ArrayBuffer}catch{a=!1}return a},__wbg_instanceof_Uint8Array_12e63a09294277d5:function(t){let a;try{a=t instanceof Uint8Array}catch{a=!1}return a},__wbg_isArray_be604e9114d2452d:function(t){return Array.isArray(t)},__wbg_isSafeInteger_8b0b3a47d09f29c7:function(t){return Number.isSafeInteger(t)},__wbg_iterator_216612e736f8115d:function(){return Symbol.iterator},__wbg_length_3ab5ad809ab3438d:function(t){return t.length},__wbg_length_6113f018ede03ea4:function(t){return t.length},__wbg_new_0_ee4d260d71f282f8:function(){return new Date},__wbg_new_5171a2fe04949f0c:function(t){return new Uint8Array(t)},__wbg_new_5c129466051b228f:function(){return new Object},__wbg_new_60348465cee0d6ac:function(){return new Array},__wbg_new_typed_5626f04d075a71c3:function(t,a){try{var n={a:t,b:a},r=(o,s)=>{let c=n.a;n.a=0;try{return Is(c,n.b,o,s)}finally{n.a=c}};return new Promise(r)}finally{n.a=0}},__wbg_next_36e14f37bad54402:function(){return Je(function(t){return t.next()},arguments)},__wbg_next_dd439279f17ec83f:function(t){return t.next},__wbg_now_a59dd7a18b7754ac:function(){return Date.now()},__wbg_prototypesetcall_b166d12b7c89fd45:function(t,a,n){Uint8Array.prototype.set.call(jt(t,a),n)},__wbg_push_8026389f4b07dd0c:function(t,a){return t.push(a)},__wbg_queueMicrotask_9e73c5a742105aee:function(t){return t.queueMicrotask},__wbg_queueMicrotask_b2213c44829576f6:function(t){queueMicrotask(t)},__wbg_resolve_d51a0e2292cabc19:function(t){return Promise.resolve(t)},__wbg_scan_f574092f37e353ab:function(t,a,n,r,i,o){return t.scan(he(a,n),he(r,i),o>>>0)},__wbg_set_8d34fee8070a4c9f:function(t,a,n){t[a>>>0]=n},__wbg_set_e4b9a833d288759a:function(t,a,n){t[a]=n},__wbg_sleep_8449236acd1c9bc2:function(t,a){return t.sleep(a)},__wbg_static_accessor_GLOBAL_47606f218b307e03:function(){let t=typeof global>"u"?void 0:global;return oe(t)?0:Ie(t)},__wbg_static_accessor_GLOBAL_THIS_22ac21ed1560b23a:function(){let t=typeof globalThis>"u"?void 0:globalThis;return oe(t)?0:Ie(t)},__wbg_static_accessor_SELF_b39968026d1b6fb3:function(){let t=typeof self>"u"?void 0:self;return oe(t)?0:Ie(t)},__wbg_static_accessor_WINDOW_f2f01d66551f7b80:function(){let t=typeof window>"u"?void 0:window;return oe(t)?0:Ie(t)},__wbg_survive_d1a0f7653bbead52:function(t,a,n){try{var r={a,b:n},i=()=>{let o=r.a;r.a=0;try{return Ts(o,r.b)}finally{r.a=o}};t.survive(i)}finally{r.a=0}},__wbg_then_422d77e2c6507bf1:function(t,a,n){return t.then(a,n)},__wbg_then_b17062cf4c443ea4:function(t,a){return t.then(a)},__wbg_toString_4c04d2366c4d6066:function(t){return t.toString()},__wbg_value_f345d42ca4540d36:function(t){return t.value},__wbg_write_0ce2b7bde7ac4fbe:function(t,a){return t.write(a)},__wbindgen_generic_0000000000000001:function(t){return t!==0},__wbindgen_generic_0000000000000002:function(t,a){return Rs(t,a,Os)},__wbindgen_generic_0000000000000003:function(t){return t},__wbindgen_generic_0000000000000004:function(t,a){let n;return t!==0&&(n=he(t,a),l.__wbindgen_free(t,a*1,1)),n},__wbindgen_generic_0000000000000005:function(t,a){return jt(t,a)},__wbindgen_generic_0000000000000006:function(t,a){return he(t,a)},__wbindgen_generic_0000000000000007:function(t){return zt.__wrap(t)},__wbindgen_generic_0000000000000008:function(t,a){let n,r;try{return n=t,r=a,he(t,a)}finally{l.__wbindgen_free(n,r,1)}},__wbindgen_generic_0000000000000009:function(t,a){var n=vi(t,a);return l.__wbindgen_free(t,a*4,4),n},__wbindgen_init_externref_table:function(){let t=l.__wbindgen_externrefs;t.set(0,void 0),t.set(1024,void 0),t.set(1025,null),t.set(1026,!0),t.set(1027,!1)}},"./snippets/mls-rs-core-f99cdecbb456b09c/inline0.js":bi}}function Ts(e,t){l.wasm_bindgen_a6dd42d864872f2___convert__closures_____invoke_______true_(e,t)}function Os(e,t,a){let n=l.wasm_bindgen_a6dd42d864872f2___convert__closures_____invoke___wasm_bindgen_a6dd42d864872f2___JsValue__core_6a51abefd5362b2___result__Result_____wasm_bindgen_a6dd42d864872f2___JsError___true_(e,t,a);if(n[1])throw et(n[0])}function Is(e,t,a,n){l.wasm_bindgen_a6dd42d864872f2___convert__closures_____invoke___js_sys_5db9b5282b5b0ee0___Function_fn_wasm_bindgen_a6dd42d864872f2___JsValue_____wasm_bindgen_a6dd42d864872f2___sys__Undefined___js_sys_5db9b5282b5b0ee0___Function_fn_wasm_bindgen_a6dd42d864872f2___JsValue_____wasm_bindgen_a6dd42d864872f2___sys__Undefined_______true_(e,t,a,n)}function Ie(e){let t=l.__externref_table_alloc();return l.__wbindgen_externrefs.set(t,e),t}function yi(e){switch(typeof e){case"number":case"boolean":case"undefined":return`${e}`;case"string":return JSON.stringify(e);case"bigint":return`${e}n`;case"symbol":return e.description!==void 0?`Symbol(${e.description})`:"Symbol";case"function":return typeof e.name=="string"&&e.name!==""?`Function(${e.name})`:"Function";case"object":{if(e===null)return"null";if(Array.isArray(e))return"["+Array.from(e,yi).join(", ")+"]";if(e instanceof Error)return`${e.name}: ${e.message}
${e.stack}`;let t=toString.call(e),a=/\[object ([^\]]+)\]/.exec(t)?.[1];if(a===void 0)return t;if(a==="Object")try{return"Object("+JSON.stringify(e)+")"}catch{return"Object"}return a}}}function vi(e,t){e=e>>>0;let a=pe(),n=[];for(let r=e;r<e+4*t;r+=4)n.push(l.__wbindgen_externrefs.get(a.getUint32(r,!0)));return l.__externref_drop_slice(e,t),n}function jt(e,t){return e=e>>>0,ke().subarray(e/1,e/1+t)}function pe(){return(ve===null||ve.buffer.detached===!0||ve.buffer.detached===void 0&&ve.buffer!==l.memory.buffer)&&(ve=new DataView(l.memory.buffer)),ve}function he(e,t){if(e=e>>>0,t<=12){let a=ke(),n=e+t,r="",i=e;for(;i+4<=n;i+=4){let o=a[i],s=a[i+1],c=a[i+2],f=a[i+3];if((o|s|c|f)>127)break;r+=String.fromCharCode(o,s,c,f)}for(;i<n&&!(a[i]>127);i++)r+=String.fromCharCode(a[i]);if(i===n)return r}return Cs(ke().subarray(e,e+t))}function ke(){return(Qe===null||Qe.byteLength===0)&&(Qe=new Uint8Array(l.memory.buffer)),Qe}function Je(e,t){try{return e.apply(this,t)}catch(a){let n=Ie(a);return l.__wbindgen_exn_store(n),null}}function oe(e){return e==null}function Rs(e,t,a){let n={a:e,b:t,cnt:1},r=(...i)=>{n.cnt++;let o=n.a;n.a=0;try{return a(o,n.b,...i)}finally{n.a=o,r._wbg_cb_unref()}};return r._wbg_cb_unref=()=>{--n.cnt===0&&(l.__wbindgen_destroy_closure(n.a,n.b),n.a=0,mi.unregister(n))},mi.register(r,n,n),r}function Ra(e,t){let a=t(e.length*1,1)>>>0;return ke().set(e,a/1),S=e.length,a}function Pt(e,t){let a=t(e.length*4,4)>>>0;for(let n=0;n<e.length;n++){let r=Ie(e[n]);pe().setUint32(a+4*n,r,!0)}return S=e.length,a}function R(e,t,a){if(a===void 0){let s=tt.encode(e),c=t(s.length,1)>>>0;return ke().subarray(c,c+s.length).set(s),S=s.length,c}let n=e.length,r=t(n,1)>>>0,i=ke(),o=0;for(;o<n;o++){let s=e.charCodeAt(o);if(s>127)break;i[r+o]=s}if(o!==n){o!==0&&(e=e.slice(o)),r=a(r,n,n=o+e.length*3,1)>>>0;let s=ke().subarray(r+o,r+n),c=tt.encodeInto(e,s);o+=c.written,r=a(r,n,o,1)>>>0}return S=o,r}function et(e){let t=l.__wbindgen_externrefs.get(e);return l.__externref_table_dealloc(e),t}function Cs(e){return Na+=e.length,Na>=Ns&&(qt=new TextDecoder("utf-8",{ignoreBOM:!0}),qt.decode(),Na=e.length),qt.decode(e)}function Ls(e,t){return Ps=e,l=e.exports,js=t,ve=null,Qe=null,l.__wbindgen_start(),l}async function qs(e,t){if(typeof Response=="function"&&e instanceof Response){if(!e.ok)throw new Error(`failed to fetch Wasm: ${e.status} ${e.statusText} fetching '${e.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(e,t)}catch(r){if(a(e.type)&&e.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",r);else throw r}let n=await e.arrayBuffer();return await WebAssembly.instantiate(n,t)}else{let n=await WebAssembly.instantiate(e,t);return n instanceof WebAssembly.Instance?{instance:n,module:e}:n}function a(n){switch(n){case"basic":case"cors":case"default":return!0}return!1}}async function zs(e){return l!==void 0?l:(Ze===void 0&&(Ze=Us(e),Ze.catch(()=>{Ze=void 0})),Ze)}async function Us(e){e!==void 0&&(Object.getPrototypeOf(e)===Object.prototype?{module_or_path:e}=e:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let t=Ms();(typeof e=="string"||typeof Request=="function"&&e instanceof Request||typeof URL=="function"&&e instanceof URL)&&(e=fetch(e));let{instance:a,module:n}=await qs(await e,t);return Ls(a,n)}async function $s(){if(!globalThis.crypto?.subtle||!globalThis.WebAssembly)throw new Ca("this runtime lacks WebAssembly, or the page has no https");let{packed:e}=await Promise.resolve().then(()=>(gi(),hi)).catch(r=>{throw"ServiceWorkerGlobalScope"in globalThis?new Ca("a service worker cannot load code on demand; bundle it as one file, without code splitting"):r}),t=await e();if(!t.ok)throw new Error(`the code for encryption cannot be loaded: status ${t.status}`);let a=await new Response(t.body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer(),n=await WebAssembly.compile(a).catch(r=>{throw new Ca(`the page's policy must allow 'wasm-unsafe-eval' in script-src (${r.message})`)});return zs({module_or_path:n})}async function ki(){await(pi??=$s()).catch(e=>{throw pi=void 0,e})}function Ei({code:e,detail:t,users:a}){return["locked","key_changed","no_device","no_key"].includes(e)?Object.assign(ae(te(e,e==="locked"?"call keys.setUp() or keys.recover() first":t)),{isHeld:!0,users:a}):ae(te(e,t,e==="timeout"||e==="busy"?"retry":"give up"))}function Ws(e,t){let a=r=>{throw r instanceof Error?r:r.code==="timeout"&&t.ending||Ei(r)},n=(r,i)=>{try{let o=e[r](...i);return o instanceof Promise?o.catch(a):o}catch(o){return a(o)}};return new Proxy(e,{get:(r,i)=>(...o)=>n(i,o)})}function Fs(e){return new Proxy({},{get:(t,a)=>e.deref()[a]})}async function xi(e){return(await Promise.all(Xs.map(a=>e.scan("",a,1)))).flat().some(([a])=>Vs.test(a))}var vs,ks,_i,Ss,As,bi,zt,fi,mi,ve,Qe,qt,Ns,Na,tt,S,js,Ps,l,Ze,Ca,pi,Ds,Lt,Bs,Gs,Si,Vs,Xs,Mi=U(()=>{"use strict";d();u();h();bt();$n();Se();Le();ui();vs=1e4,ks={attributes:new Map,body:new Uint8Array};_i=e=>e.findLast(({kind:t})=>t!==5),Ss=.25,As=class{constructor(e){this.read=e}read;#e=new Map;of(e,t){return this.preload(e,[t]),this.#e.get(`${e}/${t}`)}preload(e,t){let a=t.filter(o=>!this.#e.has(`${e}/${o}`)).sort((o,s)=>o-s),[n=0,r=1/0]=[a[0],a.at(-1)];if(a.length<Ss*(r-n))return;let i=this.read(e,n,r).then(o=>Map.groupBy(o,({target:s})=>s));for(let o of a){let[s,c]=[`${e}/${o}`,i.then(f=>f.get(o)?.map(Es)??[])];c.catch(()=>this.#e.delete(s)),this.#e.set(s,c),this.#e.size>vs&&this.#e.delete(this.#e.keys().next().value)}}forget(e,t){this.#e.delete(`${e}/${t}`)}},bi={};di(bi,{date_now:()=>xs});zt=class wi{static __wrap(t){let a=Object.create(wi.prototype);return a.__wbg_ptr=t,fi.register(a,a.__wbg_ptr,a),a}__destroy_into_raw(){let t=this.__wbg_ptr;return this.__wbg_ptr=0,fi.unregister(this),t}free(){let t=this.__destroy_into_raw();l.__wbg_device_free(t,0)}accept(t,a,n){let r=+n,i,o,s,c;try{i=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S,s=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S}catch(p){throw s&&l.__wbindgen_free(s,c*1,1),i&&l.__wbindgen_free(i,o*1,1),p}return l.device_accept(this.__wbg_ptr,i,o,s,c,r)}addressees(t,a,n){let r=+a,i,o,s,c;try{i=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S,s=Pt(n,l.__wbindgen_malloc),c=S}catch(p){throw s&&(l.__externref_drop_slice(s,c),l.__wbindgen_free(s,c*4,4)),i&&l.__wbindgen_free(i,o*1,1),p}return l.device_addressees(this.__wbg_ptr,i,o,r,s,c)}archive(){return l.device_archive(this.__wbg_ptr)}bare(t){let a=l.device_bare(this.__wbg_ptr,t);if(a[2])throw et(a[1]);return et(a[0])}checkCall(t,a,n,r){let i,o,s,c,f,p,b,T;try{i=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S,s=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S,f=R(n,l.__wbindgen_malloc,l.__wbindgen_realloc),p=S,b=R(r,l.__wbindgen_malloc,l.__wbindgen_realloc),T=S}catch(j){throw b&&l.__wbindgen_free(b,T*1,1),f&&l.__wbindgen_free(f,p*1,1),s&&l.__wbindgen_free(s,c*1,1),i&&l.__wbindgen_free(i,o*1,1),j}return l.device_checkCall(this.__wbg_ptr,i,o,s,c,f,p,b,T)}check(t,a){let n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S,i=l.device_check(this.__wbg_ptr,n,r,a);if(i[1])throw et(i[0])}commitDue(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_commitDue(this.__wbg_ptr,a,n)}confirm(t,a,n,r,i){let o=+r,s=+i,c,f,p,b;try{c=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),f=S,p=Ra(n,l.__wbindgen_malloc),b=S}catch(A){throw p&&l.__wbindgen_free(p,b*1,1),c&&l.__wbindgen_free(c,f*1,1),A}return l.device_confirm(this.__wbg_ptr,c,f,a,p,b,o,s)}encrypt(t,a){let n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S;return l.device_encrypt(this.__wbg_ptr,n,r,a)}entries(t,a,n){let r=+a,i=+n,o=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),s=S;return l.device_entries(this.__wbg_ptr,o,s,r,i)}expire(){return l.device_expire(this.__wbg_ptr)}follow(t,a){let n,r,i,o;try{n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S,i=oe(a)?0:Ra(a,l.__wbindgen_malloc),o=S}catch(c){throw i&&l.__wbindgen_free(i,o*1,1),n&&l.__wbindgen_free(n,r*1,1),c}return l.device_follow(this.__wbg_ptr,n,r,i,o)}isWaiting(t,a,n){let r=+a,i=+n,o=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),s=S;return l.device_isWaiting(this.__wbg_ptr,o,s,r,i)}keepRecovery(t){return l.device_keepRecovery(this.__wbg_ptr,t)}knownPeer(t,a){let n,r,i,o;try{n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S,i=Pt(a,l.__wbindgen_malloc),o=S}catch(c){throw i&&(l.__externref_drop_slice(i,o),l.__wbindgen_free(i,o*4,4)),n&&l.__wbindgen_free(n,r*1,1),c}return l.device_knownPeer(this.__wbg_ptr,n,r,i,o)}lines(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_lines(this.__wbg_ptr,a,n)}static load(t,a){let n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S;return l.device_load(n,r,a)}messages(){return l.device_messages(this.__wbg_ptr)}missed(){return l.device_missed(this.__wbg_ptr)}noteName(t,a,n,r){let i=+n,o=+r,s,c,f,p;try{s=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S,f=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),p=S}catch(T){throw f&&l.__wbindgen_free(f,p*1,1),s&&l.__wbindgen_free(s,c*1,1),T}return l.device_noteName(this.__wbg_ptr,s,c,f,p,i,o)}peer(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_peer(this.__wbg_ptr,a,n)}readOn(){return l.device_readOn(this.__wbg_ptr)}readers(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_readers(this.__wbg_ptr,a,n)}recover(t,a,n){let r=+n,i,o,s,c;try{i=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S,s=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S}catch(p){throw s&&l.__wbindgen_free(s,c*1,1),i&&l.__wbindgen_free(i,o*1,1),p}return l.device_recover(this.__wbg_ptr,i,o,s,c,r)}recovered(){return l.device_recovered(this.__wbg_ptr)}retract(t,a){let n,r,i,o;try{n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S,i=Ra(a,l.__wbindgen_malloc),o=S}catch(c){throw i&&l.__wbindgen_free(i,o*1,1),n&&l.__wbindgen_free(n,r*1,1),c}return l.device_retract(this.__wbg_ptr,n,r,i,o)}safety(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_safety(this.__wbg_ptr,a,n)}search(t,a,n,r){let i=+r,o,s,c,f,p,b;try{o=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),s=S,c=Pt(a,l.__wbindgen_malloc),f=S,p=oe(n)?0:R(n,l.__wbindgen_malloc,l.__wbindgen_realloc),b=S}catch(A){throw p&&l.__wbindgen_free(p,b*1,1),c&&(l.__externref_drop_slice(c,f),l.__wbindgen_free(c,f*4,4)),o&&l.__wbindgen_free(o,s*1,1),A}return l.device_search(this.__wbg_ptr,o,s,c,f,p,b,i)}sendWithout(t,a){let n,r,i,o;try{n=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),r=S,i=Pt(a,l.__wbindgen_malloc),o=S}catch(c){throw i&&(l.__externref_drop_slice(i,o),l.__wbindgen_free(i,o*4,4)),n&&l.__wbindgen_free(n,r*1,1),c}return l.device_sendWithout(this.__wbg_ptr,n,r,i,o)}setUp(t,a,n){let r=+n,i,o,s,c;try{i=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),o=S,s=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S}catch(p){throw s&&l.__wbindgen_free(s,c*1,1),i&&l.__wbindgen_free(i,o*1,1),p}return l.device_setUp(this.__wbg_ptr,i,o,s,c,r)}signCall(t,a){let n,r;try{let s,c,f,p;try{s=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),c=S,f=R(a,l.__wbindgen_malloc,l.__wbindgen_realloc),p=S}catch(T){throw f&&l.__wbindgen_free(f,p*1,1),s&&l.__wbindgen_free(s,c*1,1),T}let b=l.device_signCall(this.__wbg_ptr,s,c,f,p);var i=b[0],o=b[1];if(b[3])throw i=0,o=0,et(b[2]);return n=i,r=o,he(i,o)}finally{l.__wbindgen_free(n,r,1)}}standing(){return l.device_standing(this.__wbg_ptr)}statusOf(t){let a=R(t,l.__wbindgen_malloc,l.__wbindgen_realloc),n=S;return l.device_statusOf(this.__wbg_ptr,a,n)}status(){return l.device_status(this.__wbg_ptr)}takeRefused(){let t=l.device_takeRefused(this.__wbg_ptr);var a=vi(t[0],t[1]);return l.__wbindgen_free(t[0],t[1]*4,4),a}};Symbol.dispose&&(zt.prototype[Symbol.dispose]=zt.prototype.free);fi=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(e=>l.__wbg_device_free(e,1));mi=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(e=>l.__wbindgen_destroy_closure(e.a,e.b));ve=null;Qe=null;qt=new TextDecoder("utf-8",{ignoreBOM:!0});qt.decode();Ns=2146435072,Na=0;tt=new TextEncoder;"encodeInto"in tt||(tt.encodeInto=function(e,t){let a=tt.encode(e);return t.set(a),{read:e.length,written:a.length}});S=0;Ca=class extends Error{};Ds=(e,t)=>zt.load(e,t),Lt="k/",Bs=e=>new Promise(t=>setTimeout(t,e));Gs=e=>Te(De(e.name,e),1/0)[0];Si=class Ai{constructor(t,a,n){this.user=t,this.vault=a,this.#e=this.#t(n)}user;vault;core;#e;history=new As((...t)=>this.core.entries(...t));hasNews=!1;gained=0;onWrite=(t,a)=>{};static async open(t,a,n){let r=new Ai(t,a,n),i=await Ds(t,Fs(new WeakRef(r.#e))).catch(o=>Promise.reject(Ei(o)));return r.core=Ws(i,n),r}#t(t){return{async ask(a,n){let{name:r,...i}=Be(Te(a,1/0)[0]),o=await t.ask(r,i,n??i.channel).catch(({code:s,rule:c,message:f})=>Promise.reject(c==="give up"&&{refused:En(s),detail:f.replace(`${s}: `,"")}));return Gs({request:1,...o})},sleep:Bs,clockOffset:()=>t.clockOffset,epoch:()=>t.epoch,survive(a){try{a()}catch{}},scan:async(a,n,r)=>(await this.vault.scan(Lt+a,n<a?void 0:Lt+n,r)).map(([o,s])=>[o.slice(Lt.length),s]),write:a=>this.#a(a)}}async#a(t){let a=new Map(t.rows.map(([n,r])=>[Lt+n,r]));for(let[n,r]of t.messages)this.history.forget(n,r);this.hasNews||=t.hasNews,t.isGain&&t.messages.length&&this.gained++,this.onWrite(t,a),await this.vault.write(a,t.isStrict)}},Vs=/^([dlnsx]$|[abcegmnprtuw]\/)/,Xs=["","k/~","owner"]});d();u();h();d();u();h();d();u();h();d();u();h();var Ce=class extends Error{name="SignedOut"};d();u();h();Pe();Se();ce();async function Zt(e,t,a,n){let r=new AbortController,i,o=()=>{clearTimeout(i),i=setTimeout(()=>r.abort(new DOMException("the server does not answer","TimeoutError")),a),i.unref?.()},s=()=>r.abort();t.signal?.addEventListener("abort",s);try{o();let c=await fetch(e,{...t,signal:r.signal}),f=c.body?.getReader(),p=f?[]:[new Uint8Array(await c.arrayBuffer())];for(;f;){o();let{value:b}=await f.read();if(!b)break;p.push(b)>1&&n?.()}return[c,xe(p)]}finally{clearTimeout(i),t.signal?.removeEventListener("abort",s)}}var Jt=new Set;function gt(e,t=globalThis.location?.origin){let a=globalThis.location?.href,n=t&&URL.canParse(t,a)&&new URL(t,a);if(!n||!/^(http|ws)s?:/.test(n.protocol))throw qe(`the option url is ${t}; set it to the server's address, such as http://127.0.0.1:4400`);return new URL(n.pathname.replace(/(\/v1\/ws)?\/?$/,"")+e,n.href.replace(/^ws/,"http"))}async function ge(e,t,a,n,r){let i=gt(a,e),o=gt("/",e).href,s={};n&&(s["content-type"]="application/json"),r&&(s.authorization=`Bearer ${r}`);let c,f,p;try{let x=n&&{body:JSON.stringify(n)};[c,f]=await Zt(i,{method:t,headers:s,redirect:"manual",...x},Kt)}catch(x){throw await Ji(i,Jt.has(o),x)}let b=new TextDecoder().decode(f);try{p=b?JSON.parse(b):void 0}catch{}let{ok:T,status:A}=c,{code:j,rule:q,detail:$,title:M,retry_after_ms:z}=p??{};if(T?!p&&b:!q||A===404&&!r&&a!=="/v1/push"){let x=`${t} ${i} answered ${A} ${JSON.stringify(b.slice(0,bn))}`;throw Jt.has(o)||A>=500||A===408||A===429?ae(te(`http_${A}`,x)):qe(`${x}, which is not Throng's HTTP API; set url to the server's address for clients`)}if(Jt.add(o),T)return p;throw ae(te(j,$??M,q==="give up"||q==="reauthenticate"?q:"retry",z??0))}async function Ji({origin:e},t,a){let n=a.cause??a,r=`${e}: ${n.message||n.code}`,i=globalThis.location?.origin;if(!t){if(/CERT|SSL|SIGNATURE/.test(n.code))return qe(`${r}; check the scheme in url, or set NODE_EXTRA_CA_CERTS`);if(i&&i!==e){let o=AbortSignal.timeout(a.name==="TimeoutError"?0:Kt),s=fetch(`${e}/healthz`,{mode:"no-cors",credentials:"include",signal:o}),c=`add "${i}" to limits.origins in its configuration`;if(await s.catch(()=>{}))return qe(`${e} does not allow this page (CORS); ${c}`);r+=`; if it is running, ${c}`}i||(r+="; check url, and that the server runs")}return ae(te("offline",r))}var Qt="/throng-login/",In=e=>Qt+e;async function Zi(e){await globalThis.caches?.delete(In(e)).catch(()=>{})}var ea=async e=>(await caches.match(In(e)))?.json(),Rn=async e=>!!await ea(e),Nn=async()=>(await caches.keys()).flatMap(e=>e.startsWith(Qt)?[e.slice(Qt.length)]:[]);async function ft(e,t){let{device:a}=await ea(e)??{};return navigator.locks.request(`throng-token-${a}`,async()=>{let n=await ea(e);if(!n||n.device!==a)throw new Ce("the login is not shared");let r={refresh_token:n.refresh_token,request_id:n.request_id};try{return(await ge(t,"POST","/v1/token",r)).access_token}catch(i){throw i.rule!=="reauthenticate"?i:(await Zi(e),new Ce("the login has ended"))}})}d();u();h();d();u();h();zn();d();u();h();bt();d();u();h();yt();wt();Pe();Se();ce();var po=e=>globalThis.navigator?.userAgent?.startsWith("Node.js")?Object.getOwnPropertyDescriptor(globalThis,e)?.value:globalThis[e];var _o=class{#e=new Map;#t;constructor(e){this.#t=e}get(e){try{return this.#e.get(e)??this.#t().getItem(e)??void 0}catch{return}}keys(){let e=[...this.#e.keys()];try{return[...new Set([...e,...Object.keys(this.#t())])]}catch{return e}}set(e,t){this.#e.delete(e);try{t===void 0?this.#t().removeItem(e):this.#t().setItem(e,t)}catch{t!==void 0&&this.#e.set(e,t)}}},ma=()=>"WebTransport"in globalThis,yr={name:"webtransport",scheme:/^quic:/,open(e,t){let a,n=!1;return Promise.resolve().then(()=>(br(),_r)).then(({open:r})=>n||(a=r(e,t))).catch(r=>n||t.closed(K(String(r)))),{get buffered(){return a?.buffered??0},send:r=>a?.send(r),close(r){n=!0,a?.close(r)}}}},vr=new _o(()=>po("localStorage")),We=new Map,me=e=>gt("/",e).href.slice(0,-1),kr=e=>`throng-gateways:${me(e)}`,vt=e=>new URL(e[0]).host;function Fe(e){let t=vr.get(kr(e));return t?JSON.parse(t):void 0}var kt=(e,t)=>vr.set(kr(e),JSON.stringify(t)),fa=e=>e?.isWithdrawn&&e.expires<Date.now();var bo=(e,{region:t})=>t?`${e}?region=${encodeURIComponent(t)}`:e,wr=e=>/^(localhost|127[.\d]+|\[::1])$/.test(new URL(e.replace(/^quic/,"ws")).hostname);function Er(e,t){let a=me(e).startsWith("https:")?/^(http|ws)s:/:/^(http|ws)s?:/,n=i=>(a.test(i)||/^quic:/.test(i)&&ma())&&URL.canParse(i)&&(!wr(i)||wr(me(e)));return t.map(i=>i.filter(n).slice(0,st)).filter(({length:i})=>i).slice(0,st)}var wo=({endpoints:e,webtransport:t})=>[...e.filter(a=>!/^quic:/.test(a)),...t?[[`quic://${t.url.split("/")[2]}`,...t.certificate_hashes].join("#")]:[]];function yo({url:e,region:t},a){try{let{gateways:n,ttl_s:r,ticket:i}=a.discovery,o=Er(e,n.map(wo)),s=Fe(e);!o.length&&s?.gateways.length?kt(e,{...s,region:t,isWithdrawn:!0}):kt(e,{gateways:o,region:t,expires:Date.now()+Math.min(r,un)*1e3});let c=Uint8Array.from(ut(i??""),f=>f.charCodeAt(0));We.size>=cn&&We.clear(),c.length&&c.length<=dn&&We.set(a.access_token,c)}catch{}}async function vo(e,t,a,n,r){try{return await ge(e,t,a,n,r)}catch(i){let{rule:o,code:s}=i,f=(o==="retry"?s!=="rate_limited":s===Yt)?Fe(e):void 0,b=!f||fa(f)||f.expires+sn<Date.now()?/^\/v1\/(token|logout)/:/^\/v1\/(token|logout|login)/;if(t==="POST"&&!b.test(a))throw i;let T=f?.gateways.flat().filter(A=>/^http/.test(A)&&me(A)!==me(e));for(let A of T?.slice(0,lt)??[])try{return await ge(A,t,a,n,r)}catch(j){let{rule:q,code:$}=j,M=/^(forbidden|otp_)/.test($)&&a.startsWith("/v1/login");if(q==="reauthenticate"||$==="rate_limited"||M)throw j}throw i}}var Sr=class{#e;#t;#a;#r=[];#i=new Map;#o;#n=!1;constructor(e,t){let a=me(e.url);this.#e=e,this.#t=[`${a.replace("http","ws")}/v1/ws`,a],this.#a=t}get#s(){return this.#a.meta.route??={}}get ticket(){return this.#s.ticket??new Uint8Array}set ticket(e){e.length&&(this.#s.ticket=e)}get restMs(){return Math.max(Math.min(...[...this.#c(),this.#t].map(e=>this.#l(e)))-C(),0)}update(e){let t=this.#s,{url:a}=this.#e;t.listing&&t.base===me(a)&&!Fe(a)&&kt(a,t.listing),t.base=me(a),t.listing=Fe(a),this.ticket=We.get(e)??this.ticket,We.delete(e)}async choose(e){this.update(e);let{listing:t}=this.#s,{region:a=t?.region}=this.#e,n=this.#n||!t||t.region!==a;this.#n=!1,(n||t.expires<Date.now())&&(this.#o??=this.#d(e)),n&&await Promise.race([this.#o,new Promise(c=>setTimeout(c,on))]);let r=c=>this.#l(c)<=C(),o=this.#c().filter(r).sort((c,f)=>this.#l(c)-this.#l(f)).slice(0,lt),s=fa(this.#s.listing)?this.#r.length:lt;return r(this.#t)&&o.splice(s,0,this.#t),o}redirect(e){let t=a=>this.#c().flat().find(n=>n.startsWith(`${a}#`))??a;this.#r=Er(this.#e.url,e.map(a=>[t(a)]));for(let a of this.#r)this.#i.delete(vt(a))}failed(e,t=0){this.#i.size>=ln&&this.#i.clear(),this.#i.set(vt(e),Math.max(C()+t,this.#l(e)))}connected(e){this.#i.delete(vt(e)),this.#r=[];let{url:t}=this.#e,a=Fe(t);e!==this.#t||!fa(a)||kt(t,this.#s.listing={...a,gateways:[]})}rediscover(){this.#n=!0}#c(){return[...this.#r,...this.#s.listing?.gateways??[]]}#l(e){return this.#i.get(vt(e))??0}async#d(e){let t=this.#e,a=bo("/v1/discover",t),n=await vo(t.url,"GET",a,void 0,e).catch(()=>{});yo(t,{access_token:e,discovery:n}),this.update(e);for(let[r,i]of this.#i)n&&i<=C()&&this.#i.delete(r);this.#o=void 0}};yt();wt();Pe();ce();Le();var ko=["HELLO","AUTH","SUBSCRIBE","UNSUBSCRIBE","PRESENCE"];function pa(e){let t=0,a=e.findIndex(({length:n},r)=>(t+=n)>mn||r===fn);return e.splice(0,a<0?e.length:a||1)}function Eo({status:e,headers:t}){let a=e===401&&t.get("content-type")?.includes("json"),n=Math.min(Math.abs(Number(t.get("retry-after")))||0,_n)*1e3;return{...K(`the server answered a poll with ${e}`,a?22:void 0),retryAfterMs:n}}var So=class{#e;#t;#a="";#r=[new Uint8Array,new Uint8Array];#i=[];#o=[];#n;#s=!1;#c=0;#l=!1;#d=!1;constructor(e,t){this.#e=e.replace(/\/$/,""),this.#t=t,queueMicrotask(()=>this.#t?.open(!1))}get buffered(){return this.#o.reduce((e,{length:t})=>e+t,0)}send(e){if(!this.#t)return;let t=Be(Te(e,1/0)[0]);(t.name==="AUTH"||t.name==="RENEW")&&(this.#a=_e(t.token)),t.name==="RENEW"?(queueMicrotask(()=>this.#t?.message(De("RENEWED",t).buffer)),this.#w()):t.name==="PING"?t.wantsAnswer&&this.#f([e]):t.name==="CLOSE"?t.code===0&&this.#l&&this.#f(pa([...this.#o,e])):ko.includes(t.name)?(this.#i.push(e),this.#w()):t.name!=="PONG"&&this.#o.push(e),this.#u()}close(){this.#t=void 0,this.#n?.abort()}#w(){this.#s&&(this.#n?.abort(),this.#n=void 0)}#u(){this.#d||(this.#d=!0,(globalThis.document?.hidden?queueMicrotask:setTimeout)(()=>{if(this.#d=!1,!!this.#t)for(this.#n||this.#g();this.#o.length&&this.#c<gn;)this.#f(pa(this.#o))}))}async#g(){let e=pa(this.#i),t=this.#n=new AbortController;this.#s=!e.length;let a=new be;for(let i of this.#r)X().write(a,i);let n=await this.#m("/v1/poll",[a.done(),...e],t);if(!n||t!==this.#n)return;let r=new J(new Uint8Array(n));try{let i=this.#r.map(()=>X().read(r,0));this.#r=i.map((o,s)=>o.length?o:this.#r[s])}catch{return this.#p(K("the server sent a broken frame"),t)}this.#n=void 0,this.#l=!0,this.#b(n.slice(r.at))}async#f(e){this.#c++;let t=await this.#m("/v1/call",e,new AbortController);this.#c--,t&&this.#b(t)}#b(e){this.#t?.message(e),this.#u()}async#m(e,t,a){try{let n={authorization:`Bearer ${this.#a}`,"content-type":"application/octet-stream"},r=Uint8Array.from(t.flatMap(c=>[...c])),i={method:"POST",headers:n,body:r,signal:a.signal,redirect:"manual"},[o,{buffer:s}]=await Zt(this.#e+e,i,pn,()=>this.#t?.progress());return o.status===200?s:this.#p(Eo(o),a)}catch(n){let r=n.name==="TimeoutError";return this.#p(K(r?"the server does not answer":"the connection was lost"),a)}}#p(e,t){t.signal.aborted||this.#t?.closed(e),t.abort()}},ba={name:"poll",scheme:/^https?:/,open:(e,t)=>new So(e,t)},Ao=class{startedAt=C();running=new Set;ending;#e;#t;#a;constructor(e,t,a,n){let r=o=>(t[o].name==="webtransport"?Vt-an:o*Vt)+(a.includes(t[o])?nn:0),i=t.flatMap((o,s)=>e.flatMap(c=>c.filter(f=>o.scheme.test(f)).slice(0,1).map(f=>({gateway:c,url:f}))).filter(({url:c},f,p)=>p.findIndex(b=>b.url===c)===f).map((c,f)=>({...c,adapter:o,at:r(s)+f*tn})));this.#e=i.sort((o,s)=>o.at-s.at),this.#a=n}next(){let e=this.#e.shift();return e?(this.#r((this.#e[0]?.at??0)-e.at),this.running.add(this.#a(e)),!0):!1}accepted(){this.#r(rn)}failed(e,t,a){return this.running.delete(e),(a||!this.ending)&&(this.ending=t),a&&(this.#e=this.#e.filter(({url:n})=>new URL(n).host!==new URL(e.url).host)),this.running.size>0||this.next()}stop(){clearTimeout(this.#t)}#r(e){this.stop(),this.#e.length&&(this.#t=setTimeout(()=>this.next(),e))}},Ar=0;function xr(e){try{let{iss:t,sub:a,dev:n,tenant:r=0}=JSON.parse(ut(e.split(".")[1]));return JSON.stringify([t,a,n,r])}catch{return""}}var xo=class{#e;#t;#a=0;#r=0;#i=!1;#o=!1;#n;#s;#c;constructor(e,t,a){this.#e=e,this.#s=t,this.#c=a}take(e){if(e.name==="EXPIRING")this.#a=C()+e.expiresInMs,this.#i||this.#l();else if(e.name==="RENEWED")this.#e=this.#t??this.#e,[this.#t,this.#r,this.#i]=[void 0,0,!1];else if(e.name==="ERROR"&&e.request===Ar)e.rule>=2&&(this.#t=void 0),this.#d(e.retryAfterMs);else return!1;return!0}stop(){this.#o=!0,clearTimeout(this.#n)}async#l(){this.#i=!0;let e=this.#t??await this.#s().catch(()=>this.#e);if(!this.#o){if(e===this.#e||xr(e)!==xr(this.#e))return this.#d(0);this.#t=e,this.#c({request:Ar,token:ze(e)})}}#d(e){let t=Math.max(Math.abs(this.#a-C())/2,Xt),a=Math.min(Xt*2**this.#r++,hn,t);clearTimeout(this.#n),this.#n=setTimeout(()=>{this.#l()},e+a*(1+Math.random())/2)}},Mo=class{#e=new Map;lost(e,t,a){if(t>=ot)return void this.#e.delete(e);let n=Math.max(this.#t(e)+1,a?je:1),r=n<je?0:Math.min(Za*2**(n-je),Qa);this.#e.set(e,{losses:n,until:C()+r})}clear(){this.#e.clear()}isAvoided(e){return(this.#e.get(e)?.until??0)>C()}patienceWith(e){let t=Math.max(this.#t(e)-je+1,0);return Math.min(2**t,en)}#t(e){return this.#e.get(e)?.losses??0}},To=1,wa={name:"websocket",scheme:/^wss?:/,open(e,t,a){let n=new(a.webSocket??WebSocket)(e,"throng.v1.bin");return n.binaryType="arraybuffer",n.onopen=()=>t.open(!0),n.onmessage=({data:r})=>t.message(r),n.onclose=({code:r})=>t.closed(K("the connection was lost",An(r))),n.onerror=()=>{},{get buffered(){return n.bufferedAmount},send(r){n.readyState===To&&n.send(r)},close(r){n.onopen=n.onmessage=n.onclose=null,n.close(r===0?1e3:4e3+r)}}}},Oo=[yr,wa,ba],_a=1,Mr=({probedAt:e,startedAt:t})=>(e||C())-t,Tr=class{invisible;state={status:"offline",reason:"",retryAt:0};#e;#t;#a;#r;#i;#o;#n;#s=new Mo;#c=Promise.resolve();#l=0;#d=0;#w=0;#u=!1;#g=0;#f;#b;#m=1/0;#p=0;#C=0;#T=0;#j=!1;constructor(e,t){this.#r=e,this.#i=t,this.invisible=!!e.invisible;let a=Oo.slice(ma()?0:1);this.#o=a.filter(({name:n})=>e.transports?.includes(n)??!0),this.#n=new Sr(e,t)}get welcome(){return this.#e?.welcome}get handshakeMs(){return this.#e?.handshakeMs??0}get isPolling(){return this.#e?.adapter===ba}get allowance(){return this.#e?this.#P(this.#e):0}#P({welcome:e,sentAt:t,allowance:a}){return e?.rate?Math.min(a+(C()-t)*e.rate/1e3,e.burst):1/0}reconnect(){let e=this.#e,t=C();this.#a&&t-this.#a.startedAt>qa&&this.#S(K("the server does not answer")),e?(this.#N(e),!this.#a&&e.adapter!==this.#o[0]&&this.#k()):!this.#j&&this.state.status!=="connecting"&&(t<this.#T?this.#A(this.#T-t):this.#k())}send(e,t){let a=this.#e;return a&&"limit"in t&&this.#$(a,t.request),!a||this.#h(a,e,t)}#$(e,t){let a=C(),n=e.adapter!==wa||e.pages.size?0:a-e.receivedAt;n>=Bt*e.welcome.heartbeatMs?this.#N(e):n>it&&this.#h(e,"PING",{wantsAnswer:!0,nonce:0}),e.pages.set(t,a)}expect(){this.#_(Dt)}restart(e){this.#e&&this.#M(this.#e,1,e)}close(e="the client was closed"){this.#j=!0,this.#x({status:"closed",reason:e})}#x(e){this.#y(),clearTimeout(this.#b),this.#m=1/0;for(let t of[this.#e,this.#t])t&&this.#E(t,0);this.#e=this.#t=void 0,this.#v(e)}#y(){this.#g++,clearTimeout(this.#f),this.#a?.stop();for(let e of this.#a?.running??[])this.#E(e,0);this.#a=void 0}#v(e){this.state=e,this.#i.state(e)}#L(e){let t=this.#c.then(()=>{let a,n=new Promise((r,i)=>{a=setTimeout(()=>i(new Error("the callback does not answer")),za)});return Promise.race([this.#r.token({refused:e}),n]).finally(()=>clearTimeout(a))});return this.#c=t.catch(()=>{}),t}async#k(){this.#y();let e=this.#g,t=this.#e,a=s=>this.#s.isAvoided(s)||s===t?.adapter&&!!t.isSuspect&&Mr(t)<=ot,n=t&&!t.isLeaving&&this.#o.slice(0,this.#o.indexOf(t.adapter)).filter(s=>!a(s));if(n&&!n.length)return this.#O();if(n&&t.pages.size)return this.#A(it);t||this.#v({status:"connecting"});let r;try{r=await this.#L(this.#u)}catch(s){if(e!==this.#g)return;s instanceof Ce&&!t?this.#x({status:"signed-out",reason:s.message}):this.#R(`no token: ${s?.message}`);return}let i=e===this.#g?await this.#n.choose(r):[];if(e!==this.#g)return;let o=n||this.#o;this.#a=new Ao(i,o,o.filter(a),s=>this.#D(s,r)),this.#_($t),this.#a.next()||this.#S(K("no gateway is available"))}#D(e,t){let a=C(),n=()=>this.#L(!0).then(s=>(this.#n.update(s),s)),r=new xo(t,n,s=>this.#h(i,"RENEW",s)),i={...e,renewal:r,startedAt:a,handshakeMs:0,pages:new Map,receivedAt:a,progressAt:0,sentAt:a,probedAt:0,unconfirmed:0,pingAfter:0,allowance:0},o={open:s=>{s&&this.#a?.accepted();let{ticket:c}=this.#n,f=this.#r.app??"throng-web";this.#h(i,"HELLO",{versionMin:_a,versionMax:_a,client:f}),this.#h(i,"AUTH",{invisible:this.invisible,token:ze(t),ticket:c})},message:s=>this.#B(i,s),progress:()=>i.progressAt=this.#q(i),closed:s=>{s.code===1&&!s.retryAfterMs&&i===this.#e&&this.#I(i,!!i.isSuspect),this.#M(i,void 0,s,s.retryAfterMs>0)}};try{i.link=e.adapter.open(e.url,o,this.#r)}catch(s){queueMicrotask(()=>o.closed(K(String(s))))}return i}#h(e,t,a){let n=De(t,a);return n.length>(e.welcome?.frameMax??Ft)?!1:(e.link?.send(n),e.allowance=this.#P(e)-1,e.sentAt=C(),e.unconfirmed+=n.length,!0)}#q(e){return e.probedAt=e.unconfirmed=0,e.isSuspect&&e===this.#e&&(e.isSuspect=e.isLeaving=!1,this.#z(e)),e.receivedAt=C()}#B(e,t){this.#q(e);try{if(!(t instanceof ArrayBuffer))throw new Ae(2);for(let a of Te(new Uint8Array(t),e.welcome?.frameMax??Ft)){let n=Be(a);if(n&&this.#G(e,n),!e.link)return}}catch(a){if(!(a instanceof Ae))throw a;this.#M(e,a.code,K(a.message))}}#G(e,t){if(t.name==="CLOSE")return this.#M(e,void 0,t,!0);if(!e.welcome){if(t.name!=="WELCOME"||t.version!==_a)throw new Ae(2);return this.#W(e,t)}let a=e===this.#e;switch(t.name){case"PING":t.wantsAnswer&&this.#h(e,"PONG",{nonce:t.nonce});return;case"PONG":return;case"GOAWAY":a&&this.#F(e,t);return;default:{let{request:n}=t;e.pages.delete(n),(a?!e.renewal.take(t):n===void 0)&&this.#i.frame(t)}}}#W(e,t){e.welcome=t,e.handshakeMs=e.receivedAt-e.startedAt,e.startedAt=e.receivedAt,e.allowance=t.burst,e.pingAfter=Math.max(t.heartbeatMs,100)*(.7+.2*Math.random()),this.#n.ticket=t.ticket,this.#n.connected(e.gateway),this.#u=!1,this.#a?.running.delete(e),this.#t&&this.#E(this.#t,0),[this.#e,this.#t]=[e,this.#e],this.#t?.renewal.stop(),this.#t?.isSuspect&&this.#I(this.#t,!0),e.adapter!==ba&&(this.#w=0),this.#z(e),this.#_(0),this.#v({status:"online",transport:e.adapter.name}),this.#i.welcome(t)}#z({adapter:e}){this.#y(),e!==this.#o[0]&&this.#O()}#F(e,{afterMs:t,endpoints:a,ticket:n}){e.isLeaving=!0,this.#n.failed(e.gateway),this.#n.redirect(a),this.#n.ticket=n,this.#y(),this.#A(Math.random()*t*.75)}#O(){let e=Math.min(Da*2**this.#w++,Ba);this.#A(e*(1+Math.random())/2)}#E(e,t){t!==void 0&&this.#h(e,"CLOSE",K("",t)),e.link?.close(t??0),e.link=void 0,e.renewal.stop()}#M(e,t,a,n=!1){this.#E(e,t);let r=this.#a,i=a.rule>=2;e===this.#t?this.#t=void 0:r?.running.has(e)?(i||this.#n.failed(e.gateway,a.retryAfterMs),i||a.code===24&&!this.#l?this.#S(a):r.failed(e,a,n)||this.#S(r.ending)):e===this.#e&&(this.#e=void 0,C()-e.startedAt>Wt&&(this.#l=this.#d=0),i||this.#n.failed(e.gateway),r&&e.isLeaving&&!i?this.#v({status:"connecting"}):this.#U(a,a.retryAfterMs))}#I(e,t){(e.isSuspect||!e.isLeaving)&&this.#s.lost(e.adapter,Mr(e),t)}#S(e){for(let{gateway:n}of e.rule<2?this.#a.running:[])this.#n.failed(n);let t=this.#e,a=t&&!t.isLeaving;if((e.code===24||!a&&e.rule<2)&&this.#n.rediscover(),a||this.#s.clear(),!t)return this.#U(e,0);this.#u=e.rule===2,this.#R(e.reason)}#U({code:e,rule:t,reason:a},n){let r=a||dt(e);this.#u=t===2,this.#u&&this.#d++,t===3?this.#x({status:"closed",reason:r}):this.#d>=Ha?this.#x({status:"signed-out",reason:r}):this.#u&&this.#d===1?this.#k():this.#R(r,n)}#R(e,t=0){if(this.#y(),this.#e)return this.#O();let a=Math.min(Ua*2**this.#l++,$a),n=Math.max(t,this.#n.restMs),r=n+Math.random()*a;this.#T=C()+n,this.#A(r),this.#v({status:"offline",reason:e,retryAt:Date.now()+r})}#A(e){clearTimeout(this.#f),this.#f=setTimeout(()=>{this.#k()},e)}#N(e){e.probedAt||(e.probedAt=C(),this.#h(e,"PING",{wantsAnswer:!0,nonce:0}),this.#_(Gt))}#_(e){let t=C()+e;t>=this.#m||(clearTimeout(this.#b),this.#m=t,this.#b=setTimeout(()=>this.#V(),e))}#V(){this.#m=1/0;let e=C(),{owedSince:t}=this.#i,a=this.#a&&this.#a.startedAt+$t-e;a!==void 0&&a<=0?this.#S(K("the server does not answer")):a&&this.#_(a);let n=this.#e;if(this.#t&&(!n||!t||e-n.startedAt>Ya)&&(this.#E(this.#t,0),this.#t=void 0),this.#t&&this.#_(100),!n)return;let{adapter:r,probedAt:i,receivedAt:o,progressAt:s,handshakeMs:c,unconfirmed:f,link:p,startedAt:b}=n,{frameMax:T,heartbeatMs:A}=n.welcome,j=this.#s.patienceWith(r),[q=1/0]=n.pages.values(),$=r===wa&&q-o<=it,M=$?T/Xa:0,z=Math.min(f/Fa,Va),W=i&&e-i>=(Gt+Math.max(M,c))*j+z;W&&this.#I(n,!0);let x=t&&e-Math.max(t,s)>Ka&&!f&&!p.buffered;if(W||x)return this.restart(K("the server does not answer"));let D=e-b<ot?Math.min(A,Ja):A,V=t?Dt:Bt*D,Y=Math.min(i,t?Math.max(t,o)+V:1/0),se=i&&!$?e-Y-z:0,m=Ga+2*c;e-this.#C>=Wa&&(this.#p=0),se>=m&&(this.#C=e);let E=se>=m*2**this.#p;i-b>Wt&&E&&!n.isLeaving&&(n.isSuspect=n.isLeaving=!0,this.#p++,this.#n.failed(n.gateway),this.#k());let P=e-n.sentAt>=n.pingAfter?n.pingAfter:0;e+P-o>=V&&this.#N(n),e-n.sentAt>=n.pingAfter&&this.#h(n,"PING",{wantsAnswer:!1,nonce:0});let le=n.probedAt?e:o+V;this.#_(Math.max(Math.min(n.sentAt+n.pingAfter,le)-e,100))}};d();u();h();d();u();h();d();u();h();d();u();h();d();u();h();var re=class{constructor(t){this.value=t}valueOf(){return this.value}},L=class extends re{constructor(t="???"){super(t)}toString(t){return`{${this.value}}`}},Q=class extends re{constructor(t,a={}){super(t),this.opts=a}toString(t){if(t)try{return t.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(a){t.reportError(a)}return this.value.toString(10)}},ie=class e extends re{static supportsValue(t){if(typeof t=="number"||t instanceof Date)return!0;if(t instanceof re)return e.supportsValue(t.valueOf());if("Temporal"in globalThis){let a=globalThis.Temporal;if(t instanceof a.Instant||t instanceof a.PlainDateTime||t instanceof a.PlainDate||t instanceof a.PlainMonthDay||t instanceof a.PlainTime||t instanceof a.PlainYearMonth)return!0}return!1}constructor(t,a={}){t instanceof e?(a={...t.opts,...a},t=t.value):t instanceof re&&(t=t.valueOf()),typeof t=="object"&&"calendarId"in t&&a.calendar===void 0&&(a={...a,calendar:t.calendarId}),super(t),this.opts=a}[Symbol.toPrimitive](t){return t==="string"?this.toString():this.toNumber()}toNumber(){let t=this.value;if(typeof t=="number")return t;if(t instanceof Date)return t.getTime();if("epochMilliseconds"in t)return t.epochMilliseconds;if("toZonedDateTime"in t)return t.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(t){if(t)try{return t.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(a){t.reportError(a)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Or=100,Io="⁨",Ro="⁩";function No(e,t,a){if(a===t||a instanceof Q&&t instanceof Q&&a.value===t.value)return!0;if(t instanceof Q&&typeof a=="string"){let n=e.memoizeIntlObject(Intl.PluralRules,t.opts).select(t.value);if(a===n)return!0}return!1}function Ir(e,t,a){return t[a]?Oe(e,t[a].value):(e.reportError(new RangeError("No default")),new L)}function ya(e,t){let a=[],n=Object.create(null);for(let r of t)r.type==="narg"?n[r.name]=Ve(e,r.value):a.push(Ve(e,r));return{positional:a,named:n}}function Ve(e,t){switch(t.type){case"str":return t.value;case"num":return new Q(t.value,{minimumFractionDigits:t.precision});case"var":return Co(e,t);case"mesg":return jo(e,t);case"term":return Po(e,t);case"func":return Lo(e,t);case"select":return qo(e,t);default:return new L}}function Co(e,{name:t}){let a;if(e.params)if(Object.prototype.hasOwnProperty.call(e.params,t))a=e.params[t];else return new L(`$${t}`);else if(e.args&&Object.prototype.hasOwnProperty.call(e.args,t))a=e.args[t];else return e.reportError(new ReferenceError(`Unknown variable: $${t}`)),new L(`$${t}`);if(a instanceof re)return a;switch(typeof a){case"string":return a;case"number":return new Q(a);case"object":if(ie.supportsValue(a))return new ie(a);default:return e.reportError(new TypeError(`Variable type not supported: $${t}, ${typeof a}`)),new L(`$${t}`)}}function jo(e,{name:t,attr:a}){let n=e.bundle._messages.get(t);if(!n)return e.reportError(new ReferenceError(`Unknown message: ${t}`)),new L(t);if(a){let r=n.attributes[a];return r?Oe(e,r):(e.reportError(new ReferenceError(`Unknown attribute: ${a}`)),new L(`${t}.${a}`))}return n.value?Oe(e,n.value):(e.reportError(new ReferenceError(`No value: ${t}`)),new L(t))}function Po(e,{name:t,attr:a,args:n}){let r=`-${t}`,i=e.bundle._terms.get(r);if(!i)return e.reportError(new ReferenceError(`Unknown term: ${r}`)),new L(r);if(a){let s=i.attributes[a];if(s){e.params=ya(e,n).named;let c=Oe(e,s);return e.params=null,c}return e.reportError(new ReferenceError(`Unknown attribute: ${a}`)),new L(`${r}.${a}`)}e.params=ya(e,n).named;let o=Oe(e,i.value);return e.params=null,o}function Lo(e,{name:t,args:a}){let n=e.bundle._functions[t];if(!n)return e.reportError(new ReferenceError(`Unknown function: ${t}()`)),new L(`${t}()`);if(typeof n!="function")return e.reportError(new TypeError(`Function ${t}() is not callable`)),new L(`${t}()`);try{let r=ya(e,a);return n(r.positional,r.named)}catch(r){return e.reportError(r),new L(`${t}()`)}}function qo(e,{selector:t,variants:a,star:n}){let r=Ve(e,t);if(r instanceof L)return Ir(e,a,n);for(let i of a){let o=Ve(e,i.key);if(No(e,r,o))return Oe(e,i.value)}return Ir(e,a,n)}function va(e,t){if(e.dirty.has(t))return e.reportError(new RangeError("Cyclic reference")),new L;e.dirty.add(t);let a=[],n=e.bundle._useIsolating&&t.length>1;for(let r of t){if(typeof r=="string"){a.push(e.bundle._transform(r));continue}if(e.placeables++,e.placeables>Or)throw e.dirty.delete(t),new RangeError(`Too many placeables expanded: ${e.placeables}, max allowed is ${Or}`);n&&a.push(Io),a.push(Ve(e,r).toString(e)),n&&a.push(Ro)}return e.dirty.delete(t),a.join("")}function Oe(e,t){return typeof t=="string"?e.bundle._transform(t):va(e,t)}d();u();h();var Et=class{constructor(t,a,n){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=t,this.errors=a,this.args=n}reportError(t){if(!this.errors||!(t instanceof Error))throw t;this.errors.push(t)}memoizeIntlObject(t,a){let n=this.bundle._intls.get(t);n||(n={},this.bundle._intls.set(t,n));let r=JSON.stringify(a);return n[r]||(n[r]=new t(this.bundle.locales,a)),n[r]}};d();u();h();function ka(e,t){let a=Object.create(null);for(let[n,r]of Object.entries(e))t.includes(n)&&(a[n]=r.valueOf());return a}var Rr=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Nr(e,t){let a=e[0];if(a instanceof L)return new L(`NUMBER(${a.valueOf()})`);if(a instanceof Q)return new Q(a.valueOf(),{...a.opts,...ka(t,Rr)});if(a instanceof ie)return new Q(a.toNumber(),{...ka(t,Rr)});throw new TypeError("Invalid argument to NUMBER")}var zo=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Cr(e,t){let a=e[0];if(a instanceof L)return new L(`DATETIME(${a.valueOf()})`);if(a instanceof ie||a instanceof Q)return new ie(a,ka(t,zo));throw new TypeError("Invalid argument to DATETIME")}d();u();h();var jr=new Map;function Pr(e){let t=Array.isArray(e)?e.join(" "):e,a=jr.get(t);return a===void 0&&(a=new Map,jr.set(t,a)),a}var Xe=class{constructor(t,{functions:a,useIsolating:n=!0,transform:r=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(t)?t:[t],this._functions={NUMBER:Nr,DATETIME:Cr,...a},this._useIsolating=n,this._transform=r,this._intls=Pr(t)}hasMessage(t){return this._messages.has(t)}getMessage(t){return this._messages.get(t)}addResource(t,{allowOverrides:a=!1}={}){let n=[];for(let r=0;r<t.body.length;r++){let i=t.body[r];if(i.id.startsWith("-")){if(a===!1&&this._terms.has(i.id)){n.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(a===!1&&this._messages.has(i.id)){n.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return n}formatPattern(t,a=null,n=null){if(typeof t=="string")return this._transform(t);let r=new Et(this,n,a);try{return va(r,t).toString(r)}catch(i){if(r.errors&&i instanceof Error)return r.errors.push(i),new L().toString(r);throw i}}};d();u();h();var Ea=/^(-?[a-zA-Z][\w-]*) *= */gm,Lr=/\.([a-zA-Z][\w-]*) *= */y,Uo=/\*?\[/y,Sa=/(-?[0-9]+(?:\.([0-9]+))?)/y,$o=/([a-zA-Z][\w-]*)/y,qr=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,Do=/^[A-Z][A-Z0-9_-]*$/,St=/([^{}\n\r]+)/y,Bo=/([^\\"\n\r]*)/y,zr=/\\([\\"])/y,Ur=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Go=/^\n+/,$r=/ +$/,Wo=/ *\r?\n/g,Fo=/( *)$/,Vo=/{\s*/y,Dr=/\s*}/y,Xo=/\[\s*/y,Ko=/\s*] */y,Ho=/\s*\(\s*/y,Yo=/\s*->\s*/y,Jo=/\s*:\s*/y,Zo=/\s*,?\s*/y,Qo=/\s+/y,Ke=class{constructor(t){this.body=[],Ea.lastIndex=0;let a=0;for(;;){let m=Ea.exec(t);if(m===null)break;a=Ea.lastIndex;try{this.body.push(c(m[1]))}catch(E){if(E instanceof SyntaxError)continue;throw E}}function n(m){return m.lastIndex=a,m.test(t)}function r(m,E){if(t[a]===m)return a++,!0;if(E)throw new E(`Expected ${m}`);return!1}function i(m,E){if(n(m))return a=m.lastIndex,!0;if(E)throw new E(`Expected ${m.toString()}`);return!1}function o(m){m.lastIndex=a;let E=m.exec(t);if(E===null)throw new SyntaxError(`Expected ${m.toString()}`);return a=m.lastIndex,E}function s(m){return o(m)[1]}function c(m){let E=p(),P=f();if(E===null&&Object.keys(P).length===0)throw new SyntaxError("Expected message value or attributes");return{id:m,value:E,attributes:P}}function f(){let m=Object.create(null);for(;n(Lr);){let E=s(Lr),P=p();if(P===null)throw new SyntaxError("Expected attribute value");m[E]=P}return m}function p(){let m;if(n(St)&&(m=s(St)),t[a]==="{"||t[a]==="}")return b(m?[m]:[],1/0);let E=V();return E?m?b([m,E],E.length):(E.value=Y(E.value,Go),b([E],E.length)):m?Y(m,$r):null}function b(m=[],E){for(;;){if(n(St)){m.push(s(St));continue}if(t[a]==="{"){m.push(T());continue}if(t[a]==="}")throw new SyntaxError("Unbalanced closing brace");let ne=V();if(ne){m.push(ne),E=Math.min(E,ne.length);continue}break}let P=m.length-1,le=m[P];typeof le=="string"&&(m[P]=Y(le,$r));let Ne=[];for(let ne of m)ne instanceof At&&(ne=ne.value.slice(0,ne.value.length-E)),ne&&Ne.push(ne);return Ne}function T(){i(Vo,SyntaxError);let m=A();if(i(Dr))return m;if(i(Yo)){let E=$();return i(Dr,SyntaxError),{type:"select",selector:m,...E}}throw new SyntaxError("Unclosed placeable")}function A(){if(t[a]==="{")return T();if(n(qr)){let[,m,E,P=null]=o(qr);if(m==="$")return{type:"var",name:E};if(i(Ho)){let le=j();if(m==="-")return{type:"term",name:E,attr:P,args:le};if(Do.test(E))return{type:"func",name:E,args:le};throw new SyntaxError("Function names must be all upper-case")}return m==="-"?{type:"term",name:E,attr:P,args:[]}:{type:"mesg",name:E,attr:P}}return z()}function j(){let m=[];for(;;){switch(t[a]){case")":return a++,m;case void 0:throw new SyntaxError("Unclosed argument list")}m.push(q()),i(Zo)}}function q(){let m=A();return m.type!=="mesg"?m:i(Jo)?{type:"narg",name:m.name,value:z()}:m}function $(){let m=[],E=0,P;for(;n(Uo);){r("*")&&(P=E);let le=M(),Ne=p();if(Ne===null)throw new SyntaxError("Expected variant value");m[E++]={key:le,value:Ne}}if(E===0)return null;if(P===void 0)throw new SyntaxError("Expected default variant");return{variants:m,star:P}}function M(){i(Xo,SyntaxError);let m;return n(Sa)?m=W():m={type:"str",value:s($o)},i(Ko,SyntaxError),m}function z(){if(n(Sa))return W();if(t[a]==='"')return x();throw new SyntaxError("Invalid expression")}function W(){let[,m,E=""]=o(Sa),P=E.length;return{type:"num",value:parseFloat(m),precision:P}}function x(){r('"',SyntaxError);let m="";for(;;){if(m+=s(Bo),t[a]==="\\"){m+=D();continue}if(r('"'))return{type:"str",value:m};throw new SyntaxError("Unclosed string literal")}}function D(){if(n(zr))return s(zr);if(n(Ur)){let[,m,E]=o(Ur),P=parseInt(m||E,16);return P<=55295||57344<=P?String.fromCodePoint(P):"�"}throw new SyntaxError("Unknown escape sequence")}function V(){let m=a;switch(i(Qo),t[a]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return se(t.slice(m,a))}return t[a-1]===" "?se(t.slice(m,a)):!1}function Y(m,E){return m.replace(E,"")}function se(m){let E=m.replace(Wo,`
`),P=Fo.exec(m)[1].length;return new At(E,P)}}},At=class{constructor(t,a){this.value=t,this.length=a}};var He,xa,Aa,xt,es;function Ma(e){He=e.language,xa=e.direction==="rtl",Aa=`${He}-u-nu-latn`,xt=new Xe(Aa,{useIsolating:xa}),xt.addResource(new Ke(e.source)),es=new Intl.ListFormat(He==="en"?"en-GB":Aa)}Ma(y);function O(e,...[t]){return xt.formatPattern(xt.getMessage(e)?.value??e,t,[])}d();u();h();d();u();h();var ts=8;function Br({attributes:e}){let t=e.get(ts);return t?t[0]?O("video-call"):O("voice-call"):""}d();u();h();var Gr=/(?<![\p{sc=Latn}\p{N}:/]|[\w\])]\[)(?::[a-z0-9_+-]{1,60}:){1,50}(?![\p{sc=Latn}\p{N}:])/gu,Wr=e=>e.search(Gr)>=0,as=e=>/^skin-tone-[2-6]$/.test(e)?String.fromCodePoint(127993+Number(e.at(-1))):void 0,Fr=(e,t)=>e.replace(Gr,a=>a.replace(/:(.+?):/g,(n,r)=>as(r)??t(r)??n).replace(new RegExp("\\ufe0f(?=\\p{EMod})","gu"),""));d();u();h();function Vr({type:e="",width:t,height:a,placeholder:n,waveform:r}){return t&&a&&e.startsWith("video/")?"video":t&&a&&n&&e.startsWith("image/")?"photo":r&&e.startsWith("audio/")?"voice":"file"}function Mt(e){let[t]=e;return t?e.length>1?e.every(a=>Vr(a)==="photo")?O("count-photos",{count:e.length}):O("count-files",{count:e.length}):{photo:O("photo"),video:O("video"),voice:O("voice-note"),file:t.name??O("file")}[Vr(t)]:""}d();u();h();var Ta="7468726f6e67206e6f7469666965722e",ns=/^(?:The operator|The admin `@(\S+)`) has made a link that (gives your account a|moves your account to)/;function Tt({sender:e,text:t}){if(e!==Ta||He==="en")return t;if(t.startsWith("A new report is waiting"))return O("server-new-report");let[,a,n]=ns.exec(t)??[];if(!n)return t;let r=a?O("server-admin",{name:a}):O("the-operator");return n.startsWith("gives")?O("server-password-link",{maker:r}):O("server-provider-link",{maker:r})}d();u();h();var ch=new RegExp("^(?:\\p{RGI_Emoji}|\\s)+$","v");var dh=new Intl.Segmenter;var rs=new RegExp(`(?<=\\p{Nd})\\*+(?=\\p{Nd})|(?<=[A-Za-z)])\\*\\*(?=\\d)|(?<=\\w\\.)(?<!(?<![\\w.*])\\*+[^*]*)\\*(?=,)|(?<=[A-Za-z\\d])\\*(?=[A-Za-z\\d])|(?<=\\/)\\*\\*?|\\*\\*?(?=\\/\\*)|(?<=\\w)\\*(?=\\/)|(?<=\\()\\*(?=\\))|(?<=\\.)\\*(?=\\w)|(?<=\\w[./])__\\w{1,40}__|__\\w{1,40}__(?=\\.\\w|[(/]| [=!]?= )|(?<== ?["'])__\\w{1,40}__`,"gu"),is=400,[Xr,Kr]=["﷐","﷑"],os=/^ *(?!\* \*[ /])(?:(?:>+|\*) +)+(?=\S)/gm,ss=/^(?=.*\|)[ |:-]*--[ |:-]*$/gm,ls=/\[([^[\]]+)\]\((?:https?|mailto):\S+\)/g,cs=/(`{1,2})([^`].*?)\1|(?<![\w\\/@*~-])(\*{1,3}|(?<![\p{L}\p{N}])_{1,3}|~~)(?![\s*~])(.*?[^\s\\])\3(?![a-z\d*])/giu,Ot=e=>ds(e.slice(0,is)).slice(0,200);function ds(e){let t=r=>r.replace(cs,(i,o,s,c,f)=>s??t(f));return e.replace(rs,r=>r.replaceAll("*",Xr).replaceAll("_",Kr)).replace(os,"").replace(ss,"").split(/```(?:[\w+#-]*$)?/m).map((r,i)=>i%2?r:t(r.replace(ls,"$1"))).join("").replaceAll(Xr,"*").replaceAll(Kr,"_").replace(/[\s\u202a-\u202e]+/g," ").trim()}var ti=e=>e.unreadable?O("encrypted-message"):Br(e)||Ot(Tt(e))||Mt(aa(e));async function ai(e){let t=Wr(e)&&await Promise.resolve().then(()=>(ei(),Qr)).catch(()=>{});return t?Fr(e,t.emojiOf):e}d();u();h();var ni=e=>`/throng-names/${e}`,ms={titles:{},people:[],members:{}};async function Nt(e){return e().catch(()=>{})}var ri=async e=>await Nt(async()=>(await caches.match(ni(e)))?.json())??ms;var ii=e=>Nt(async()=>caches.delete(ni(e)));d();u();h();var ps=e=>`/throng-photos/${e}`;var oi=e=>Nt(async()=>caches.delete(ps(e)));d();u();h();var si=({user:e,channel:t})=>`${e}/${t}`;d();u();h();var Ye=()=>/^(?!.*Chrome\/).*AppleWebKit/.test(navigator.userAgent);async function Ct(e,t){return(await e.getNotifications().catch(()=>[])).filter(n=>n.tag===t)}async function Oa(e,t,a){if(Ye())for(let n of await Ct(e,a.tag))n.close();await e.showNotification(t,a)}d();u();h();d();u();h();ra();var og=2**20;var Ia=Dn;d();u();h();Mi();ci();fr();ce();var Ks=500;function Hs(e){let t=new Map;return{...e,async scan(a,n="",r=1/0){let i=[...t].filter(([c])=>c.startsWith(a)&&c>n),o=await e.scan(a,n||void 0,Math.min(r+i.length,2**31));return[...new Map([...o,...i])].filter(([,c])=>c!==void 0).sort(([c],[f])=>c<f?-1:1).slice(0,r)},async write(a){for(let[n,r]of a)t.set(n,r)}}}async function Ti(e,t,a,n){await ki();let[r,i]=[await li(t,!0),new gr],o=()=>{i.expire(Date.now(),""),s.welcome&&i.transmit(Date.now(),s,0,s.allowance)},s=new Tr({...e,invisible:!0,transports:["websocket","poll"]},{meta:{},owedSince:0,state(){},welcome:()=>{i.repeat(),o()},frame:p=>{"request"in p&&i.take(p)}}),c=setInterval(o,Ks),f=(p,b)=>{if(p==="ENROLL")return Promise.reject(new Error("the server was restored"));let T=i.add(p,b,!0);return s.welcome?o():s.reconnect(),T};try{if(await xi(r))return;let p={ask:f,epoch:0,clockOffset:0,ending:void 0},{core:b,history:T}=await Si.open(t,Hs(r),p);((await b.statusOf(a))?.cursor??0)<n&&await b.follow(a);let A=_i(await T.of(a,n));return A&&!A.failure&&!b.status().changed.includes(A.sender)?{sender:A.sender,text:_e(A.body),attributes:A.attributes}:void 0}finally{clearInterval(c),s.close(),r.close()}}d();u();h();function Oi({notify:e,isLarge:t}){return e==="mentions"||t&&e==="all"}d();u();h();function ja(e,t){let a=Ys(e,t),n=a.at(-1);return n&&(a.findLast(({isMention:r,time:i})=>r&&i>n.time-6e5)??n)}function Ys(e,t){return e.filter(({seq:a,isMessage:n,sender:r,isSilent:i,isDeleted:o,isMention:s,thread:c,threadOnly:f})=>{if(!r||r===t.user||t.blocked.includes(r)||i||o)return!1;let p=t.threads.find(({first:b})=>b===c);return f?p?a>p.read:s:a>t.read&&(s||n&&(!t.hearsOnlyMentions||!!p))})}d();u();h();function at(e){return e.normalize("NFKD").replace(/[\p{M}\p{C}\s]/gu,"").toLowerCase()}function Ii(e){let t=new Map([["you",1],["deletedaccount",1],[at(O("you-inline")),1],[at(O("you-object")),1],[at(O("server-notices")),1],[at(O("deleted-account")),1]]),a=e.map(({name:n,displayName:r})=>at(r||n));for(let[n,{name:r}]of e.entries())for(let i of new Set([r,a[n]??""]))t.set(i,(t.get(i)??0)+1);return new Map(e.map(({id:n,name:r,displayName:i},o)=>{if(n===Ta)return[n,O("server-notices")];if(Js(r))return[n,O("deleted-account")];let s=t.get(a[o]??"")===1&&!a[o]?.includes("@");return[n,s?i||r:`${i||r} (@${r})`]}))}var Js=(e="")=>e.startsWith("deleted-");var Qs=3e4,el=15e3,tl=10,al=0,nt=new Map;function Ri(e){if(!nt.has(e)){let t=ft(e,self.registration.scope);nt.set(e,t),t.then(()=>setTimeout(()=>nt.delete(e),Qs),()=>nt.delete(e))}return nt.get(e)}async function Ni(e,{titles:t,people:a}){let n={authorization:`Bearer ${await Ri(e.user)}`},r=async q=>{let $=await fetch(`v1/${q}`,{headers:n,cache:"no-store",signal:AbortSignal.timeout(el)});if(!$.ok)throw new Error(`the server answered ${$.status}`);return $.json()},i=r(`channels/${e.channel}`),[o,s]=await Promise.all([nl(e,r,i),i]),{seq:c}=o,{sender:f,text:p}=Ia(e.channel)?await rl(e,o):{sender:o.sender_id,text:il(o)},{users:b}=await r(`users?ids=${f}`).catch(()=>({users:[]})),T=b.map(({id:q,name:$,display_name:M})=>({id:q,name:$,displayName:M})),A=[...a.filter(({id:q})=>q!==T[0]?.id),...T],j=Ii(A).get(f??"")??O("someone");return(Ia(e.channel)?e.channel>="8":s.class==="direct")?{title:j,body:p,seq:c}:{title:s.settings.name||t[e.channel]||O("group"),body:`⁨${j}⁩: ${p}`,seq:c}}async function nl({user:e,channel:t,seq:a},n,r){let i=(x,D)=>n(`channels/${t}/events?before=${x+1}&limit=${D}`),[{member:o},{events:s,head:c},f,p]=await Promise.all([r,i(a,50),n("me/blocks"),n(`inbox?limit=${tl}&recent=1&events=1`)]),{threads:b}=s.some(({thread:x})=>x)?await n("threads"):{threads:[]},{read:T=0,notify:A="all",is_large:j=!1}=p.channels.find(({id:x})=>x===t)??{},q={user:e,blocked:f.users.map(({id:x})=>x),read:T,hearsOnlyMentions:Oi({notify:A,isLarge:j}),threads:b.filter(x=>x.channel===t)},$=s.map(x=>({event:x,seq:x.seq,time:x.ts,isMessage:x.kind==="message",sender:x.sender_id,isSilent:!!x.silent,isDeleted:x.state==="erased",isMention:!!x.mentions?.some(D=>D===o||D===al),thread:x.thread,threadOnly:!!x.thread&&!x.also_in_chat})),M=$.map(x=>({...x,isDeleted:!1})),z=(ja($,q)??ja(M,q))?.event,W=z?.kind==="edit"?(await i(z.target??0,1)).events[0]:z;if(W&&c>=a)return W;throw new Error("there is no such message")}async function rl({user:e,channel:t},{seq:a,state:n,sender_id:r,call:i}){if(n==="erased"||i)return{sender:r,text:i?O("worker-call"):O("message-deleted")};let o=await Ti({url:self.registration.scope,token:()=>Ri(e)},e,t,a).catch(()=>{});return o?{sender:o.sender,text:ti(o)||O("new-message")}:{sender:r,text:O("encrypted-message")}}function il({text:e="",files:t=[],state:a,call:n,sender_id:r}){if(a==="erased")return O("message-deleted");let i=s=>s===void 0?void 0:new Uint8Array,o=t.filter(s=>!s.is_poster).map(s=>({...s,name:s.name?.replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu,"").trim()||void 0,placeholder:i(s.placeholder),waveform:i(s.waveform)}));return(n?O("worker-call"):Ot(Tt({sender:r,text:e})))||Mt(o)||O("new-message")}var ol=1e3,sl=3e3,ll=1e4,Re=new Map;self.addEventListener("push",e=>{e.data&&e.waitUntil(dl(e.data.json()))});self.addEventListener("notificationclose",({notification:e})=>ji(e));self.addEventListener("notificationclick",e=>{ji(e.notification),e.notification.close(),e.waitUntil(gl(e.notification.data))});function cl({language:e=navigator.language?.split("-")[0]}){Ma(v.find(t=>t.language===e)??y)}function ji({tag:e,data:t}){Re.get(e)?.seq===t.seq&&Re.delete(e)}async function dl(e){let{user:t,channel:a,seq:n}=e,r=si(e);Re.set(r,e);let[i,o]=await Promise.all([ri(t),Ci(t)]);cl(i);let s={title:i.titles[a]??"Throng",body:O("new-message"),seq:n},c=async(T,A)=>{let j=await Promise.all((await Pi()).map(D=>Li(D,{...e,type:"asked"}))),q=o&&!await Ci(t);q&&await Promise.all([ii(t),oi(t)]);let $=j.includes("seen"),{title:M,body:z,seq:W}=q?{...s,title:"Throng"}:T,x={body:z,tag:r,renotify:A,icon:"icon.png",data:{user:t,channel:a,seq:W}};!$&&Re.get(r)===e?await Oa(self.registration,M,x):Ye()&&await ul(M,x,$)},f=async T=>({...T,body:await ai(T.body)}),p=o?Ni(e,i).then(f,()=>s):s,b=await hl(Ye()?ll:sl,p,s);await c(b,!0),!Ye()&&await p!==b&&await c(await p,!1),Re.get(r)===e&&Re.delete(r)}async function ul(e,t,a){let{registration:n}=self,r=(await Ct(n,t.tag)).find(({data:o})=>o?.seq>t.data.seq),i=r&&{body:r.body,data:r.data};if(await Oa(n,r?.title??e,{...t,...i,silent:!0}),a)for(let o of await Ct(n,t.tag))o.close()}function hl(e,t,a){let n,r=new Promise(i=>n=setTimeout(i,e,a));return Promise.race([t,r]).finally(()=>clearTimeout(n))}var Ci=e=>Rn(e).catch(()=>!1);async function gl({user:e,channel:t,seq:a}){for(let n of await Pi())if(await Li(n,{type:"opened",user:e,channel:t,seq:a})==="mine"){await n.focus();return}await self.clients.openWindow(`./?user=${e}#/chat/${t}/${a}`)}var Pi=()=>self.clients.matchAll({type:"window",includeUncontrolled:!0});function Li(e,t){return new Promise(a=>{let{port1:n,port2:r}=new MessageChannel;n.onmessage=({data:i})=>a(i),setTimeout(a,ol),e.postMessage(t,[r])})}d();u();h();d();u();h();var fl="/v1/devices/self/push";async function qi(e,{token:t,url:a}){let{public_key:n}=await ge(a,"GET","/v1/push"),r=()=>e.pushManager.subscribe({userVisibleOnly:!0,applicationServerKey:n}),i=await r().catch(async o=>{if(o.name!=="InvalidStateError")throw o;return await(await e.pushManager.getSubscription())?.unsubscribe(),r()});await ge(a,"PUT",fl,i.toJSON(),await t({refused:!1}))}self.addEventListener("pushsubscriptionchange",e=>e.waitUntil(ml()));async function ml(){let e=self.registration.scope;for(let t of await Nn())await qi(self.registration,{url:e,token:()=>ft(t,e)}).catch(()=>{})}d();u();h();d();u();h();var Pa=e=>e.match(/(?<=")assets\/[\w.-]+(?=")/g)??[];var pl=3e3,_l=2,{scope:Ee}=self.registration,zi=`throng-app ${Ee} `,rt=zi+w.id,Ui=e=>e.length>0&&e.every(t=>w.assets.includes(t));async function La(){let e=await fetch(Ee,{cache:"no-cache"});if(!Ui(Pa(await e.clone().text())))throw new Error("the server has another build");await Promise.all(w.assets.map($i)),await(await caches.open(rt)).put(Ee,e)}async function $i(e){let t=await caches.match(e,{ignoreVary:!0})??await fetch(e);if(!t.ok||t.headers.get("content-type")?.includes("html"))throw new Error(`${e} is missing`);await(await caches.open(rt)).put(e,t)}async function Di(){let e=(await caches.keys()).filter(t=>t.startsWith(zi)&&t!==rt);await Promise.all(e.slice(0,-_l).map(t=>caches.delete(t)))}function Bi(e){let{request:t}=e;if(t.method!=="GET")return;let a=t.url.replace(/[?#].*/,"");t.mode==="navigate"&&a===Ee?e.respondWith(wl(e)):a.startsWith(`${Ee}assets/`)&&e.respondWith(bl(t))}async function bl(e){return await caches.match(e,{ignoreVary:!0}).catch(()=>{})??fetch(e)}async function wl(e){let t=await caches.match(Ee,{cacheName:rt,ignoreVary:!0}).catch(()=>{});if(!t)return e.waitUntil(La().catch(()=>{})),fetch(e.request);let a=yl(e.request).catch(()=>t);return e.waitUntil(a),Promise.race([a,new Promise(n=>setTimeout(n,pl,t))])}async function yl(e){let t=await fetch(e);if(t.status>=500)throw new Error("the server is down");if(!t.ok)return t;let a=Pa(await t.clone().text());return Ui(a)?await(await caches.open(rt)).put(Ee,t.clone()).catch(()=>{}):await Promise.all(a.map($i)),t}self.addEventListener("install",e=>e.waitUntil(La().then(()=>self.skipWaiting())));self.addEventListener("activate",e=>e.waitUntil(self.clients.claim().then(Di)));self.addEventListener("fetch",Bi);
