count-saved-messages-remove = لديك { $count } رسالة محفوظة. أزل واحدة أولًا.
count-favourites-remove-one = لديك { $count } دردشة مفضلة. أزل واحدة أولًا.
save-cancel-edit-first = احفظ تعديلك أو ألغِه أولًا.
write-now-send-youre = اكتب الآن، وأرسل عند الاتصال
edit-your-message = تعديل رسالتك
send-later = إرسال لاحقًا
pinned-messages = الرسائل المثبّتة
go-to-a-date = الانتقال إلى تاريخ
loading-encrypted-chat-messages = جارٍ تحميل هذه الدردشة المشفّرة. ما ترسله في الأثناء يظهر بعد ذلك.
back-to-the-reply = العودة إلى الرد
count-new-messages =
    { $count ->
        [zero] { $count } رسالة جديدة
        [one] رسالة جديدة واحدة
        [two] رسالتان جديدتان
        [few] { $count } رسائل جديدة
        [many] { $count } رسالة جديدة
       *[other] { $count } رسالة جديدة
    }
request = طلب
let-name-write = السماح لـ { $name } بمراسلتك؟
name-added-group-do = أضافك { $name } إلى هذه المجموعة. هل تريد البقاء؟
until-accept-name-cant = إلى أن تقبل، لن يرى { $name } أنك متصل أو أنك قرأت هذا، ولن تُفتح الروابط.
until-accept-members-cant = إلى أن تقبل، لن يرى أعضاؤها أنك متصل أو أنك قرأت هذا، ولن تُفتح الروابط.
accept = قبول
decline = رفض
block-name = حظر { $name }
delete-message-everyone = حذف هذه الرسالة لدى الجميع؟
nothing-here-yet = لا شيء هنا بعد
need-key-chat = تحتاج إلى مفتاح لهذه الدردشة
messages-may-waiting-can = قد تكون هناك رسائل بانتظارك. يمكن أن تصل حين يصبح لديك مفتاح ويكون مرسلها متصلًا.
keep-notes-links-lists = احفظ هنا الملاحظات والروابط والقوائم. لا يقرؤها أحد غيرك.
only-title-can-read = لا يقرأ هذه الدردشة إلا أنت و{ $title }. ابدأ بالتحية.
invite-people-copy-link = لدعوة أشخاص، انسخ الرابط من قائمة الأعضاء.
invite-people-choose-invite = لدعوة أشخاص، اختر «الدعوة برابط» من قائمة الأعضاء.
members-title-can-read = يمكن لأعضاء { $title } قراءة ما تكتبه هنا.
names-can-read-what = بإمكان { $names } قراءة ما تكتبه هنا.
choose-a-chat-first = اختر دردشة أولًا.
not-forwarded-title-only = لم يُعَد توجيهها إلى { $title }. إحدى الدردشتين فقط مشفّرة، فاحفظ الملفات وأرسلها هناك.
not-forwarded-title-reason = لم يُعَد توجيهها إلى { $title }. { $reason }
forward = إعادة توجيه
not-encrypted-names-server = غير مشفّرة: { $names }. يمكن للخادم قراءة ما تعيد توجيهه إليها.
forwarded-to-names = أُعيد توجيهها إلى { $names }.
saved-device-not-sent = حُفظت على هذا الجهاز، ولم تُرسل بعد إلى { $names }.
still-waits-keys-names = ما زالت تنتظر المفاتيح في { $names }.
done = تم
send-to-count-chats =
    { $count ->
        [zero] إرسال إلى { $count } دردشة
        [one] إرسال إلى دردشة واحدة
        [two] إرسال إلى دردشتين
        [few] إرسال إلى { $count } دردشات
        [many] إرسال إلى { $count } دردشة
       *[other] إرسال إلى { $count } دردشة
    }
find-a-chat = البحث عن دردشة
no-chat-name = لا توجد دردشة بهذا الاسم.
can-forward-count-chats = يمكنك إعادة التوجيه إلى { $count } دردشات في المرة الواحدة.
date = التاريخ
go = انتقال
chat-options = خيارات الدردشة
unread-from-here = غير مقروءة من هنا
mark-all-as-read = تحديد الكل كمقروء
jump-to-latest = الانتقال إلى الأحدث
not-sent = لم تُرسل
your-draft = مسودتك
discard-the-draft = تجاهل المسودة
show-the-message = عرض الرسالة
reply-to = رد على
an-earlier-message = رسالة سابقة
emoji-count-including-you = { $emoji }، { $count }، وأنت منهم
stored = حُفظت
delivered = وصلت
sending = جارٍ الإرسال
waiting = في الانتظار
react = تفاعل
react-text = تفاعل (+)
reply = رد
reply-r = رد (R)
more-actions = إجراءات أخرى
reply-in-a-thread = الرد في سلسلة
remove-from-saved = إزالة من المحفوظات
save-for-later = حفظ لوقت لاحق
who-reacted = من تفاعل
unpin = إلغاء التثبيت
pin = تثبيت
copy-text = نسخ النص
edit = تعديل
nobody-known-read = لا يُعرف أن أحدًا قرأها
nobody-read-yet = لم يقرأها أحد بعد
read-by-names = قرأها { $names }
deleting-this-message = جارٍ حذف هذه الرسالة…
this-message-was-deleted = حُذفت هذه الرسالة
saved-for-later = محفوظة لوقت لاحق
forwarded-name-not-verified = أُعيد توجيهها من { $name } (غير موثّق)
forwarded = أُعيد توجيهها
chat-not-available = هذه الدردشة غير متاحة
owner-deleted-everyone = حذفها أحد المالكين لدى الجميع.
left-removed-link-wrong = لقد غادرتها، أو أُزلت منها، أو أن الرابط خاطئ.
get-notification-someone-answers = هل تريد إشعارًا عندما يرد أحد؟
notify-me = أشعِرني
not-now = ليس الآن
remove-from-contacts = إزالة من جهات الاتصال
add-to-contacts = إضافة إلى جهات الاتصال
blocked-name-who-cant = لقد حظرت { $name }، فلا يمكنه مراسلتك هنا.
pinned = مثبّتة
pinned-inline = مثبّتة
pin-message-menu-everyone = ثبّت رسالة من قائمتها ليجدها الجميع هنا بسهولة.
reactions = التفاعلات
people-who-reacted = الأشخاص الذين تفاعلوا
message-no-reactions-any = لم تعد على هذه الرسالة تفاعلات.
show-more = عرض المزيد
edit-not-saved = لم يُحفظ التعديل
edit-again = التعديل مجددًا
discard-the-edit = تجاهل التعديل
only-can-read = لا يقرأ هذا أحد غيرك
open-group = مجموعة مفتوحة
has-not-accepted-yet = لم يقبل بعد
edited = معدّلة
show-less = عرض أقل
show-count-more-lines =
    { $count ->
        [zero] عرض { $count } سطر آخر
        [one] عرض سطر آخر
        [two] عرض سطرين آخرين
        [few] عرض { $count } أسطر أخرى
        [many] عرض { $count } سطرًا آخر
       *[other] عرض { $count } سطر آخر
    }
conversation-code = شيفرة
topic-edit = تعديل
dont-reply-message = إلغاء الرد على هذه الرسالة
dont-change-the-message = عدم تغيير الرسالة
edit-cannot-notify-everyone = لا يمكن للتعديل إشعار الجميع. أرسل رسالة جديدة فيها ⁦@{ $name }⁩.
name-not-notified-because = لن يصل إشعار إلى ⁦@{ $name }⁩ لأن أعضاء هذه الدردشة لم يُحمَّلوا. أشر إليه مجددًا عند اتصالك.
everyone-notifies-no-one = لن تُشعر ⁦@{ $name }⁩ أحدًا. لا يحق لك الإشارة إلى الجميع في هذه الدردشة.
name-notifies-no-one = لن تُشعر ⁦@{ $name }⁩ أحدًا. اكتب ⁦@everyone⁩ لإشعار المجموعة كلها.
name-not-notified-only = لن يصل إشعار إلى ⁦@{ $name }⁩. لا يمكن الإشارة إلا إلى أعضاء هذه الدردشة.
message-may-reached-server = ربما وصلت هذه الرسالة إلى الخادم بالفعل.
withdraw = سحب
may-have-been-sent = ربما أُرسلت.
not-sent-sentence = لم تُرسل.
send-again = إعادة الإرسال
saved-device-sent-youre = محفوظة على هذا الجهاز، وتُرسل عند عودة الاتصال
saved-device-sent-later = محفوظة على هذا الجهاز، وتُرسل لاحقًا
saved-device-sent-after = محفوظة على هذا الجهاز، وتُرسل بعد الرفع
only-can-see = لا يرى هذه أحد غيرك
people-to-mention = أشخاص يمكن الإشارة إليهم
attach-files = إرفاق ملفات
record-a-voice-note = تسجيل رسالة صوتية
not-deleted-yet-others = لم تُحذف بعد. ما زال بإمكان الآخرين قراءتها.
edit-not-sent-yet = لم يُرسل تعديلك بعد. ما زال الآخرون يرون النص السابق.
reaction-not-sent-yet = لم يُرسل تفاعلك بعد.
not-pinned-yet = لم تُثبَّت بعد.
not-unpinned-yet = لم يُلغَ التثبيت بعد.
slow-mode-allows-one = يسمح الوضع البطيء برسالة واحدة كل { $duration }.
sending-faster-than-server = أنت ترسل أسرع مما يسمح به الخادم.
next-one-sent-duration = تُرسل التالية بعد { $duration }.
here-only-in-chat = في السلسلة، لا تُشعر ⁦@here⁩ أحدًا إلا إذا أرسلت الرد إلى الدردشة أيضًا.
groups-to-link = مجموعات يمكن الربط إليها
