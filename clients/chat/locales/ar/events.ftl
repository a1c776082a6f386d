event-a-reader = قارئًا
event-a-member = عضوًا
event-an-admin = مشرفًا
event-an-owner = مالكًا
event-pinned-a-message =
    { $by ->
        [you] قمت بتثبيت رسالة
       *[other] قام { $actor } بتثبيت رسالة
    }
event-unpinned-a-message =
    { $by ->
        [you] قمت بإلغاء تثبيت رسالة
       *[other] قام { $actor } بإلغاء تثبيت رسالة
    }
event-named-this-group-title =
    { $by ->
        [you] قمت بتسمية هذه المجموعة «{ $title }»
       *[other] قام { $actor } بتسمية هذه المجموعة «{ $title }»
    }
event-removed-name-group =
    { $by ->
        [you] قمت بإزالة اسم هذه المجموعة
       *[other] قام { $actor } بإزالة اسم هذه المجموعة
    }
event-changed-topic-topic =
    { $by ->
        [you] قمت بتغيير الموضوع إلى «{ $topic }»
       *[other] قام { $actor } بتغيير الموضوع إلى «{ $topic }»
    }
event-changed-photo-group =
    { $by ->
        [you] قمت بتغيير صورة هذه المجموعة
       *[other] قام { $actor } بتغيير صورة هذه المجموعة
    }
event-removed-photo-group =
    { $by ->
        [you] قمت بإزالة صورة هذه المجموعة
       *[other] قام { $actor } بإزالة صورة هذه المجموعة
    }
event-allowed-only-owners-write =
    { $by ->
        [you] قمت بقصر الكتابة على المالكين
       *[other] قام { $actor } بقصر الكتابة على المالكين
    }
event-allowed-only-admins-write =
    { $by ->
        [you] قمت بقصر الكتابة على المشرفين
       *[other] قام { $actor } بقصر الكتابة على المشرفين
    }
event-allowed-everyone-to-write =
    { $by ->
        [you] سمحت للجميع بالكتابة
       *[other] سمح { $actor } للجميع بالكتابة
    }
event-set-limit-how-often =
    { $by ->
        [you] وضعت حدًا لمعدل كتابة الأعضاء
       *[other] وضع { $actor } حدًا لمعدل كتابة الأعضاء
    }
event-removed-limit-how-often =
    { $by ->
        [you] أزلت حد معدل كتابة الأعضاء
       *[other] أزال { $actor } حد معدل كتابة الأعضاء
    }
event-hid-earlier-messages-new =
    { $by ->
        [you] أخفيت الرسائل السابقة عن الأعضاء الجدد
       *[other] أخفى { $actor } الرسائل السابقة عن الأعضاء الجدد
    }
event-let-new-members-read =
    { $by ->
        [you] سمحت للأعضاء الجدد بقراءة الرسائل السابقة
       *[other] سمح { $actor } للأعضاء الجدد بقراءة الرسائل السابقة
    }
event-changed-settings-group =
    { $by ->
        [you] قمت بتغيير إعدادات هذه المجموعة
       *[other] قام { $actor } بتغيير إعدادات هذه المجموعة
    }
you-object = حسابك
event-actor-banned-you = منعك { $actor }
event-banned-name =
    { $by ->
        [you] قمت بمنع { $name }
       *[other] قام { $actor } بمنع { $name }
    }
event-became-role =
    { $by ->
        [you] أصبحت { $role }
       *[other] أصبح { $actor } { $role }
    }
event-actor-muted-you = كتمك { $actor }
event-muted-name =
    { $by ->
        [you] قمت بكتم { $name }
       *[other] قام { $actor } بكتم { $name }
    }
event-actor-made-you-role = عيّنك { $actor } { $role }
event-made-name-role =
    { $by ->
        [you] قمت بتعيين { $name } { $role }
       *[other] قام { $actor } بتعيين { $name } { $role }
    }
event-keys-given-who = سُلّمت المفاتيح إلى { $who }.
event-besides-keys-held-who = المفاتيح لديك ولدى { $who }.
event-keys-given-who-author = سُلّمت المفاتيح إلى { $who } بواسطة { $author }.
event-keys-changed-actor-who = غُيّرت المفاتيح بواسطة { $actor }، ولم تصل الجديدة إلى { $who }.
event-keys-changed-who-did = غُيّرت المفاتيح، ولم تصل الجديدة إلى { $who }.
event-device-added-who-author = أُضيف جهاز يخص { $who } بواسطة { $author }.
event-device-added-who = أُضيف جهاز يخص { $who }.
event-device-removed-who-author = أُزيل جهاز يخص { $who } بواسطة { $author }.
event-device-removed-who = أُزيل جهاز يخص { $who }.
event-device-new-safety-code = أُضيف جهاز برمز أمان جديد يخص { $who } بواسطة { $author }.
event-device-new-safety-code-added = أُضيف جهاز برمز أمان جديد يخص { $who }.
event-no-device-logged-who = لا يوجد جهاز مسجّل الدخول يخص { $who }. يمكن قراءة هذا لاحقًا بمفتاح الاسترداد.
event-change-keys-name-left = استثنى تغييرٌ للمفاتيح بواسطة { $name } هذا الجهاز.
event-count-more-messages-deleted =
    { $count ->
        [zero] حُذفت { $count } رسالة أخرى
        [one] حُذفت رسالة أخرى
        [two] حُذفت رسالتان أخريان
        [few] حُذفت { $count } رسائل أخرى
        [many] حُذفت { $count } رسالة أخرى
       *[other] حُذفت { $count } رسالة أخرى
    }
event-count-more-messages-cannot =
    { $count ->
        [zero] تتعذر قراءة { $count } رسالة أخرى
        [one] تتعذر قراءة رسالة أخرى
        [two] تتعذر قراءة رسالتين أخريين
        [few] تتعذر قراءة { $count } رسائل أخرى
        [many] تتعذر قراءة { $count } رسالة أخرى
       *[other] تتعذر قراءة { $count } رسالة أخرى
    }
event-created-group-names =
    { $by ->
        [you] أنشأت هذه المجموعة مع { $names }
       *[other] أنشأ { $actor } هذه المجموعة مع { $names }
    }
event-created-this-group =
    { $by ->
        [you] أنشأت هذه المجموعة
       *[other] أنشأ { $actor } هذه المجموعة
    }
event-joined =
    { $by ->
        [you] انضممت
       *[other] انضم { $actor }
    }
event-left =
    { $by ->
        [you] غادرت
       *[other] غادر { $actor }
    }
event-actor-added-you = أضافك { $actor }
event-actor-removed-you = أزالك { $actor }
event-added-names =
    { $by ->
        [you] قمت بإضافة { $names }
       *[other] قام { $actor } بإضافة { $names }
    }
event-removed-names =
    { $by ->
        [you] قمت بإزالة { $names }
       *[other] قام { $actor } بإزالة { $names }
    }
event-archived-group =
    { $by ->
        [you] أرشفت هذه المجموعة لدى الجميع
       *[other] أرشف { $actor } هذه المجموعة لدى الجميع
    }
event-restored-group =
    { $by ->
        [you] استعدت هذه المجموعة
       *[other] استعاد { $actor } هذه المجموعة
    }
event-opened-group =
    { $by ->
        [you] جعلت هذه المجموعة مفتوحة، دون رسائلها السابقة
       *[other] جعل { $actor } هذه المجموعة مفتوحة، دون رسائلها السابقة
    }
event-opened-group-history =
    { $by ->
        [you] جعلت هذه المجموعة مفتوحة، مع رسائلها السابقة
       *[other] جعل { $actor } هذه المجموعة مفتوحة، مع رسائلها السابقة
    }
