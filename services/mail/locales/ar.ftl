# Translated from en.ftl by a language model. Corrections are welcome.

-if-not-you = إن لم تكن تتوقع ذلك، فأبلغ أحد مشرفي الخادم فورًا.

test =
    .subject = رسالة تجريبية من { $server }
    .text = يستطيع خادم الدردشة { $server } إرسال البريد إلى هذا العنوان.
invitation =
    .subject = دعوة للانضمام إلى { $server }
    .text = أنت مدعو إلى الدردشة على { $server }.
    .by-admin = وصلتك دعوة من { $admin } إلى الدردشة على { $server }.
    .action = أنشئ حسابك
    .advice = يعمل الرابط مرة واحدة، وهو مخصص لك وحدك.
confirm-address =
    .subject = أكّد عنوانك على { $server }
    .text = يريد الحساب { $account } على { $server } استخدام هذا العنوان.
    .action = تأكيد هذا العنوان
    .advice = يعمل الرابط مرة واحدة خلال يوم. إن لم يكن هذا حسابك، فتجاهل هذه الرسالة.
reset =
    .subject = اختر كلمة مرور جديدة على { $server }
    .text = طلب أحدهم كلمة مرور جديدة لحسابك { $account } على { $server }.
    .action = اختيار كلمة مرور جديدة
    .advice = يعمل الرابط مرة واحدة خلال يوم. إن لم تطلبه، فتجاهل هذه الرسالة وستبقى كلمة مرورك كما هي.
reset-by-admin =
    .subject = اختر كلمة مرور جديدة على { $server }
    .text = أرسل إليك أحد المشرفين رابطًا لاختيار كلمة مرور جديدة لحسابك { $account } على { $server }.
    .action = اختيار كلمة مرور جديدة
    .advice = يعمل الرابط مرة واحدة خلال يوم. تبقى كلمة مرورك كما هي إلى أن تستخدمه.
no-password =
    .subject = كيفية تسجيل الدخول إلى { $server }
    .text = طلب أحدهم كلمة مرور جديدة لحسابك { $account } على { $server }. ليست لهذا الحساب كلمة مرور، فهو يستخدم تسجيل الدخول الموحّد.
    .action = تسجيل الدخول
claim =
    .subject = حسابك على { $server } جاهز
    .text = أُنشئ لك الحساب { $account } في الدردشة على { $server }.
    .action = فعّل حسابك
    .advice = يعمل الرابط مرة واحدة خلال أسبوع، وهو مخصص لك وحدك.
move-to-provider =
    .subject = انقل حسابك على { $server } إلى تسجيل الدخول الموحّد
    .text = أرسل إليك أحد المشرفين رابطًا ينقل حسابك { $account } على { $server } إلى تسجيل الدخول الموحّد.
    .action = انقل حسابك
    .advice = يعمل الرابط مرة واحدة خلال يوم، وهو مخصص لك وحدك.

password-changed =
    .subject = تغيّرت كلمة مرورك على { $server }
    .text = أصبحت لحسابك { $account } على { $server } كلمة مرور جديدة، وانتهت جلساته السابقة.
    .advice = { -if-not-you }
factor-set =
    .subject = لحسابك على { $server } عامل تحقق ثانٍ جديد
    .text = أُعدّ تطبيق مصادقة جديد لحسابك { $account } على { $server }.
    .advice = { -if-not-you }
factor-removed =
    .subject = أُزيل عامل التحقق الثاني على { $server }
    .text = لم يعد لحسابك { $account } على { $server } عامل تحقق ثانٍ.
    .advice = { -if-not-you }
recovery-code-used =
    .subject = استُخدم رمز استرداد على { $server }
    .text = استُخدم أحد رموز الاسترداد لحسابك { $account } على { $server }.
    .advice = { -if-not-you }
address-changed =
    .subject = تغيّر عنوانك على { $server }
    .text = لم يعد حسابك { $account } على { $server } يستخدم هذا العنوان.
    .advice = { -if-not-you }
moved-to-provider =
    .subject = حسابك على { $server } يستخدم الآن تسجيل الدخول الموحّد
    .text = أصبح الدخول إلى حسابك { $account } على { $server } عبر تسجيل الدخول الموحّد.
    .advice = { -if-not-you }

summary =
    .subject =
        { $count ->
            [one] رسالة واحدة غير مقروءة على { $server }
            [two] رسالتان غير مقروءتين على { $server }
            [few] لديك { $count } رسائل غير مقروءة على { $server }
           *[other] لديك { $count } رسالة غير مقروءة على { $server }
        }
    .text = لا تزال هذه الإشارات والرسائل المباشرة الموجهة إلى { $account } غير مقروءة.
    .action = إلغاء الاشتراك في هذه الملخصات
more-messages =
    { $count ->
        [one] ورسالة واحدة أقدم.
        [two] ورسالتان أقدم.
        [few] و{ $count } رسائل أقدم.
       *[other] و{ $count } رسالة أقدم.
    }
more-chats = توجد رسائل غير مقروءة في دردشات أخرى أيضًا. تجدها في التطبيق.
unnamed-chat = مجموعة بلا اسم
unknown-sender = شخص غير معروف
no-text = (افتح الدردشة لرؤية هذه الرسالة.)
