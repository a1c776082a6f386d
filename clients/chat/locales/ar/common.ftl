administration = الإدارة
a-group = مجموعة
least-min-characters-short = { $min } أحرف على الأقل. الجملة القصيرة خيار جيد.
new-password = كلمة المرور الجديدة
create-account = إنشاء الحساب
create-an-account = إنشاء حساب
full-name = الاسم الكامل
username = اسم المستخدم
password = كلمة المرور
this-person = هذا الشخص
copied = تم النسخ
copy = نسخ
continue = متابعة
loading = جارٍ التحميل…
remove = إزالة
add = إضافة
group = المجموعة
people = الأشخاص
invite-people = دعوة أشخاص
save = حفظ
quoted-text = «{ $text }»
admin = مشرف
link = الرابط
copy-link = نسخ الرابط
name = الاسم
bot = بوت
devices-devices = الأجهزة: { $devices }
all-chats = كل الدردشات
new-version = يتوفر إصدار جديد.
reload = إعادة التحميل
later = لاحقًا
account-erased-messages-files = حُذف حسابك. ويجري حذف رسائلك وملفاتك.
who-window = من أنت في هذه النافذة؟
create-another-account = إنشاء حساب آخر
someone-else = شخص آخر؟
log-in = تسجيل الدخول
logged-out-log-again = تم تسجيل خروجك. سجّل الدخول من جديد للمتابعة.
others-find-add-full = يجدك الآخرون به. أضف اسمك الكامل لاحقًا من الإعدادات.
have-an-account = لديك حساب؟
new-here = جديد هنا؟
new-here-ask-people = جديد هنا؟ اطلب دعوة من مشغّلي هذا الخادم. وهم أيضًا من يعيدون تعيين كلمات المرور.
enter-your-username = أدخل اسم المستخدم.
enter-your-password = أدخل كلمة مرورك.
encrypted-message = رسالة مشفّرة
message-deleted = حُذفت الرسالة
voice-call = مكالمة صوتية
video-call = مكالمة فيديو
connecting = جارٍ الاتصال…
count-people =
    { $count ->
        [zero] { $count } شخص
        [one] شخص واحد
        [two] شخصان
        [few] { $count } أشخاص
        [many] { $count } شخصًا
       *[other] { $count } شخص
    }
no-longer-chat = لم تعد في هذه الدردشة.
you = أنت
write-to-title = اكتب إلى { $title }
send = إرسال
messages = الرسائل
someone = شخص ما
block = حظر
report = إبلاغ
delete = حذف
keep = إبقاء
chats = الدردشات
encrypted = مشفّرة
members = الأعضاء
count-new-replies =
    { $count ->
        [zero] { $count } رد جديد
        [one] رد جديد واحد
        [two] ردان جديدان
        [few] { $count } ردود جديدة
        [many] { $count } ردًا جديدًا
       *[other] { $count } رد جديد
    }
you-inline = أنت
thread = سلسلة
count-replies =
    { $count ->
        [zero] { $count } رد
        [one] رد واحد
        [two] ردان
        [few] { $count } ردود
        [many] { $count } ردًا
       *[other] { $count } رد
    }
this-group-was-deleted = حُذفت هذه المجموعة
unblock = إلغاء الحظر
try-again = إعادة المحاولة
new-message = رسالة جديدة
online = متصل
discard = تجاهل
emoji = الرموز التعبيرية
encryption = التشفير
someone-inline = شخص ما
file = ملف
video = فيديو
photo = صورة
close = إغلاق
voice-note = رسالة صوتية
no-longer-available = لم يعد متاحًا
notes-to-self = ملاحظاتي
looking = جارٍ البحث…
browse-open-groups = تصفّح المجموعات المفتوحة
invite-with-a-link = الدعوة برابط
webhooks = خطافات الويب
until-time = حتى { $time }
cancel = إلغاء
stay = بقاء
new-chat = دردشة جديدة
call-count-people =
    { $count ->
        [zero] { $call }، { $count } شخص
        [one] { $call }، شخص واحد
        [two] { $call }، شخصان
        [few] { $call }، { $count } أشخاص
        [many] { $call }، { $count } شخصًا
       *[other] { $call }، { $count } شخص
    }
call-ringing = { $call }، ترن
call-declined-text = { $call }، مرفوضة
call-no-answer = { $call }، لا رد
missed-video-call = مكالمة فيديو فائتة
missed-voice-call = مكالمة صوتية فائتة
call-duration = { $call }، { $duration }
mark-as-read = تحديد كمقروءة
mark-as-unread = تحديد كغير مقروءة
unmute = إلغاء الكتم
mute = كتم
mute-for-an-hour = كتم لمدة ساعة
notify-about-everything = الإشعار بكل شيء
notify-about-mentions = الإشعار بالإشارات فقط
move-out-archive = إخراج من الأرشيف
action-archive = أرشفة
browser = متصفح
browser-on-system = { $browser } على { $system }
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
count-others = { $count } غيرهم
deleted-account = حساب محذوف
this-account-was-deleted = حُذف هذا الحساب.
this-account-is-disabled = هذا الحساب معطَّل.
webhook = خطاف ويب
can-only-read = قراءة فقط
owner = مالك
admin-muted-here = كتمك أحد المشرفين هنا.
can-only-read-here = يمكنك القراءة فقط هنا.
only-owners-can-write = الكتابة هنا للمالكين فقط.
only-admins-can-write = الكتابة هنا للمشرفين فقط.
names-min-max-characters = يتكون الاسم من { $min } إلى { $max } حرفًا.
use-only-letters-z = استخدم فقط الأحرف من a إلى z والأرقام والرموز . _ -
name-no-dot-end = لا ينتهي الاسم بنقطة، ولا يحوي نقطتين متتاليتين.
use-least-min-characters = استخدم { $min } أحرف على الأقل.
use-most-max-characters = استخدم { $max } حرفًا على الأكثر.
today = اليوم
yesterday = أمس
active-count-minutes-ago =
    { $count ->
        [zero] آخر ظهور قبل { $count } دقيقة
        [one] آخر ظهور قبل دقيقة
        [two] آخر ظهور قبل دقيقتين
        [few] آخر ظهور قبل { $count } دقائق
        [many] آخر ظهور قبل { $count } دقيقة
       *[other] آخر ظهور قبل { $count } دقيقة
    }
active-at-time = آخر ظهور في { $time }
active-yesterday = آخر ظهور أمس
active-on-day = آخر ظهور يوم { $day }
count-seconds =
    { $count ->
        [zero] { $count } ثانية
        [one] ثانية واحدة
        [two] ثانيتين
        [few] { $count } ثوانٍ
        [many] { $count } ثانية
       *[other] { $count } ثانية
    }
count-minutes =
    { $count ->
        [zero] { $count } دقيقة
        [one] دقيقة واحدة
        [two] دقيقتين
        [few] { $count } دقائق
        [many] { $count } دقيقة
       *[other] { $count } دقيقة
    }
count-days =
    { $count ->
        [zero] { $count } يوم
        [one] يوم واحد
        [two] يومان
        [few] { $count } أيام
        [many] { $count } يومًا
       *[other] { $count } يوم
    }
seconds-s = { $seconds } ث
others = آخرون
only-you = أنت فقط
find-chats-people-messages = ابحث عن دردشات وأشخاص ورسائل
keyboard-shortcuts = اختصارات لوحة المفاتيح
log-out = تسجيل الخروج
settings = الإعدادات
words-stay-device = تبقى كلماتك على هذا الجهاز
words-go-server = تُرسل كلماتك إلى الخادم
back-online = عاد الاتصال
offline = غير متصل.
try-now = حاول الآن
trying-again-in-duration = محاولة جديدة بعد { $duration }.
trying-again = جارٍ إعادة المحاولة…
smileys = الوجوه
ui-people = الأشخاص
nature = الطبيعة
food = الطعام
travel = السفر
activities = الأنشطة
objects = الأشياء
symbols = الرموز
flags = الأعلام
common = الشائعة
ui-none = بلا
light = فاتح
medium-light = فاتح متوسط
medium = متوسط
medium-dark = داكن متوسط
dark = داكن
nothing-found = لا نتائج
skin-tone = لون البشرة
find-emoji = ابحث عن رمز (بالإنجليزية)
list-cant-loaded-while = لا يمكن تحميل هذه القائمة دون اتصال.
invisible = مخفي
switch-between-light-dark = التبديل بين الفاتح والداكن
account = الحساب
switch-account = تبديل الحساب
throng-at-host = خادم Throng على { $host }
is-typing = يكتب الآن
names-are-typing =
    { $count ->
        [zero] { $names } يكتبون الآن
        [one] { $names } يكتب الآن
        [two] { $names } يكتبان الآن
        [few] { $names } يكتبون الآن
        [many] { $names } يكتبون الآن
       *[other] { $names } يكتبون الآن
    }
not-loaded-trying-again = لم تُحمَّل. جارٍ إعادة المحاولة…
not-loaded-while-offline = لا تُحمَّل دون اتصال
worker-call = مكالمة
session-all-members = جميع الأعضاء
session-members-online = الأعضاء المتصلون
