banned = الممنوعون
unban = رفع المنع
who-can-write = من يمكنه الكتابة
who-can-add-people = من يمكنه إضافة أشخاص
who-can-mention-everyone = من يمكنه الإشارة إلى الجميع
who-can-change-name = من يمكنه تغيير الاسم والموضوع والمثبّتات
everyone = الجميع
admins-and-owners = المشرفون والمالكون
no-limit = بلا حد
one-message-10-seconds = رسالة واحدة كل 10 ثوانٍ
one-message-a-minute = رسالة واحدة في الدقيقة
one-message-an-hour = رسالة واحدة في الساعة
all-messages = كل الرسائل
only-messages-after-join = الرسائل بعد انضمامهم فقط
change-this-group = تعديل هذه المجموعة
topic = الموضوع
what-people-talk-about = ما يدور عنه الحديث هنا
how-often-member-can = معدل كتابة العضو
what-new-members-can = ما يمكن للأعضاء الجدد قراءته
as-it-is-now = كما هو الآن
make-owner = تعيين مالكًا
make-admin = تعيين مشرفًا
make-member = تعيين عضوًا
allow-reading-only = السماح بالقراءة فقط
groups-muted = مكتوم
change-name = خيارات { $name }
groups-unmute = إلغاء الكتم
groups-mute = كتم
groups-remove = إزالة
ban = منع
make-name-an-owner = تعيين { $name } مالكًا؟
owner-all-rights-can = للمالك كل صلاحياتك، ويمكنه حذف المجموعة. <b>لا يمكنك التراجع عن ذلك</b> ولا إزالته.
remove-name-question = إزالة { $name }؟
leave-group-but-can = سيغادر هذه المجموعة، لكن يمكنه الانضمام مجددًا. لإبقائه خارجها، امنعه.
cant-read-group-any = لن يستطيع قراءة هذه المجموعة حتى يضيفه أحد أو يدعوه من جديد.
ban-name = منع { $name }؟
removed-group-cant-return = سيُزال من هذه المجموعة، ولن يعود حتى يرفع مشرف المنع عنه.
ban-covers-person-together = يشمل المنع الشخص وبوتاته. لإيقاف بوت فقط، أزله.
add-people = إضافة أشخاص
change-group = تعديل المجموعة
leave-group = مغادرة المجموعة
delete-group = حذف المجموعة
count-people-online-online =
    { $count ->
        [zero] { $count } شخص، المتصلون: { $online }
        [one] شخص واحد، المتصلون: { $online }
        [two] شخصان، المتصلون: { $online }
        [few] { $count } أشخاص، المتصلون: { $online }
        [many] { $count } شخصًا، المتصلون: { $online }
       *[other] { $count } شخص، المتصلون: { $online }
    }
who-do-want-add = من تريد أن تضيف؟
waiting-until-earlier-messages = في انتظار إرسال رسائلك السابقة…
leave-this-group = مغادرة هذه المجموعة؟
leave = مغادرة
cant-read-any-more = لن تستطيع قراءتها حتى تنضم مجددًا.
cant-read-any-more-only = لن تستطيع قراءتها، ولن يعيدك إليها إلا أعضاؤها.
count-unsent-messages-here =
    { $count ->
        [zero] <b>لديك هنا { $count } رسالة لم تُرسل.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
        [one] <b>لديك هنا رسالة واحدة لم تُرسل.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
        [two] <b>لديك هنا رسالتان لم تُرسلا.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
        [few] <b>لديك هنا { $count } رسائل لم تُرسل.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
        [many] <b>لديك هنا { $count } رسالة لم تُرسل.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
       *[other] <b>لديك هنا { $count } رسالة لم تُرسل.</b> تنتظر المغادرة عشر ثوانٍ على الأكثر. وما لم يُرسل حينها لن يصل أبدًا.
    }
only-owner = أنت مالكها الوحيد.
role-passes-another-member = ينتقل الدور إلى عضو آخر ولن تستعيده. لتختاره بنفسك، عيّنه مالكًا أولًا.
messages-stay-server-remove = تبقى رسائلها على الخادم. لإزالتها، احذف المجموعة بدلًا من ذلك.
who-do-want-write = إلى من تريد أن تكتب؟
group-name-optional = اسم المجموعة (اختياري)
encrypt-end-end = التشفير من طرف إلى طرف
server-cant-read-messages = لا يستطيع الخادم قراءة الرسائل. يحتاج كل جهاز إلى مفتاح الاسترداد، ولا يمكن للبوتات المشاركة.
create-group-names = إنشاء مجموعة مع { $names }
create-an-open-group = إنشاء مجموعة مفتوحة
list-in-the-directory = الإدراج في الدليل
everyone-server-can-find = يمكن للجميع على هذا الخادم العثور على المجموعة باسمها ورؤية موضوعها وصورتها.
new-open-group = مجموعة مفتوحة جديدة
anyone-server-who-link = يمكن لكل من لديه رابطها على هذا الخادم الانضمام إليها وقراءتها. ولا يمكنك جعلها خاصة لاحقًا.
create = إنشاء
anyone-link-can-join = يمكن لكل من لديه الرابط الانضمام.
people-who-account-here = يمكن لمن لديه حساب هنا الانضمام بالرابط. ويحتاج الجدد إلى دعوة من أحد مشرفي هذا الخادم.
groups-remove-name = إزالة { $name }
contact = جهة اتصال
type-any-part-name = اكتب أي جزء من الاسم.
no-one-else-called = لا أحد آخر هنا باسم { $name }. تحقق من الإملاء.
private-group = مجموعة خاصة
archive-for-everyone = أرشفة لدى الجميع
archive-for-everyone-question = أرشفة هذه المجموعة لدى الجميع؟
archive-for-everyone-text = تنتقل إلى أرشيف كل عضو. تبقى قراءتها والبحث فيها ممكنين، لكن لا يمكن لأحد الكتابة أو التفاعل أو الاتصال. يمكن للمشرفين والمالكين استعادتها.
archived-for-everyone = مؤرشفة لدى الجميع
group-is-archived = هذه المجموعة مؤرشفة.
archived-can-read = يمكن لأعضائها قراءتها والبحث فيها، لكن لا يمكن لأحد الكتابة.
archived-admin-restores = يمكنك قراءتها والبحث فيها. ويمكن لأحد مشرفي المجموعة استعادتها.
restore-group = استعادة المجموعة
make-group-open = جعل المجموعة مفتوحة
make-group-open-question = جعل هذه المجموعة مفتوحة؟
make-group-open-text = سيتمكن كل من على هذا الخادم، عدا الضيوف، من الانضمام إليها. <b>لا يمكنك إعادتها خاصة.</b>
newcomers-read-earlier = السماح للأعضاء الجدد بقراءة الرسائل السابقة
newcomers-read-all = يمكنهم قراءة كل ما كُتب عندما كانت المجموعة خاصة.
newcomers-read-from-now = يبقى ما كُتب حتى الآن مخفيًا عنهم.
messages-since-opening = الرسائل منذ أن صارت المجموعة مفتوحة
