event-a-reader = lector
event-a-member = miembro
event-an-admin = administrador
event-an-owner = propietario
event-pinned-a-message =
    { $by ->
        [you] Has fijado un mensaje
       *[other] { $actor } ha fijado un mensaje
    }
event-unpinned-a-message =
    { $by ->
        [you] Has desfijado un mensaje
       *[other] { $actor } ha desfijado un mensaje
    }
event-named-this-group-title =
    { $by ->
        [you] Has llamado «{ $title }» a este grupo
       *[other] { $actor } ha llamado «{ $title }» a este grupo
    }
event-removed-name-group =
    { $by ->
        [you] Has quitado el nombre de este grupo
       *[other] { $actor } ha quitado el nombre de este grupo
    }
event-changed-topic-topic =
    { $by ->
        [you] Has cambiado el tema a «{ $topic }»
       *[other] { $actor } ha cambiado el tema a «{ $topic }»
    }
event-changed-photo-group =
    { $by ->
        [you] Has cambiado la foto de este grupo
       *[other] { $actor } ha cambiado la foto de este grupo
    }
event-removed-photo-group =
    { $by ->
        [you] Has quitado la foto de este grupo
       *[other] { $actor } ha quitado la foto de este grupo
    }
event-allowed-only-owners-write =
    { $by ->
        [you] Has permitido escribir solo a los propietarios
       *[other] { $actor } ha permitido escribir solo a los propietarios
    }
event-allowed-only-admins-write =
    { $by ->
        [you] Has permitido escribir solo a los administradores
       *[other] { $actor } ha permitido escribir solo a los administradores
    }
event-allowed-everyone-to-write =
    { $by ->
        [you] Has permitido escribir a todos
       *[other] { $actor } ha permitido escribir a todos
    }
event-set-limit-how-often =
    { $by ->
        [you] Has limitado la frecuencia con que escriben los miembros
       *[other] { $actor } ha limitado la frecuencia con que escriben los miembros
    }
event-removed-limit-how-often =
    { $by ->
        [you] Has quitado el límite de frecuencia de los mensajes
       *[other] { $actor } ha quitado el límite de frecuencia de los mensajes
    }
event-hid-earlier-messages-new =
    { $by ->
        [you] Has ocultado los mensajes anteriores a los miembros nuevos
       *[other] { $actor } ha ocultado los mensajes anteriores a los miembros nuevos
    }
event-let-new-members-read =
    { $by ->
        [you] Has permitido a los miembros nuevos leer los mensajes anteriores
       *[other] { $actor } ha permitido a los miembros nuevos leer los mensajes anteriores
    }
event-changed-settings-group =
    { $by ->
        [you] Has cambiado los ajustes de este grupo
       *[other] { $actor } ha cambiado los ajustes de este grupo
    }
you-object = tu cuenta
event-actor-banned-you = { $actor } te ha vetado
event-banned-name =
    { $by ->
        [you] Has vetado a { $name }
       *[other] { $actor } ha vetado a { $name }
    }
event-became-role =
    { $by ->
        [you] Ahora eres { $role }
       *[other] { $actor } ahora es { $role }
    }
event-actor-muted-you = { $actor } te ha silenciado
event-muted-name =
    { $by ->
        [you] Has silenciado a { $name }
       *[other] { $actor } ha silenciado a { $name }
    }
event-actor-made-you-role = { $actor } te ha hecho { $role }
event-made-name-role =
    { $by ->
        [you] Has hecho { $role } a { $name }
       *[other] { $actor } ha hecho { $role } a { $name }
    }
event-keys-given-who = Se han entregado las claves a { $who }.
event-besides-keys-held-who = Además de ti, tienen las claves: { $who }.
event-keys-given-who-author = Se han entregado las claves a { $who }, por parte de { $author }.
event-keys-changed-actor-who = Se han cambiado las claves por parte de { $actor }, y las nuevas no han llegado a { $who }.
event-keys-changed-who-did = Se han cambiado las claves, y las nuevas no han llegado a { $who }.
event-device-added-who-author = Se ha añadido un dispositivo para { $who }, por parte de { $author }.
event-device-added-who = Se ha añadido un dispositivo para { $who }.
event-device-removed-who-author = Se ha quitado un dispositivo de { $who }, por parte de { $author }.
event-device-removed-who = Se ha quitado un dispositivo de { $who }.
event-device-new-safety-code = Se ha añadido un dispositivo con un código de seguridad nuevo para { $who }, por parte de { $author }.
event-device-new-safety-code-added = Se ha añadido un dispositivo con un código de seguridad nuevo para { $who }.
event-no-device-logged-who = No hay ningún dispositivo con sesión iniciada para { $who }. Esto se podrá leer más tarde con la clave de recuperación.
event-change-keys-name-left = Un cambio de claves por parte de { $name } ha dejado fuera a este dispositivo.
event-count-more-messages-deleted = Se han eliminado { $count } mensajes más
event-count-more-messages-cannot = No se pueden leer { $count } mensajes más
event-created-group-names =
    { $by ->
        [you] Has creado este grupo con { $names }
       *[other] { $actor } ha creado este grupo con { $names }
    }
event-created-this-group =
    { $by ->
        [you] Has creado este grupo
       *[other] { $actor } ha creado este grupo
    }
event-joined =
    { $by ->
        [you] Te has unido
       *[other] { $actor } se ha unido
    }
event-left =
    { $by ->
        [you] Has salido
       *[other] { $actor } ha salido
    }
event-actor-added-you = { $actor } te ha añadido
event-actor-removed-you = { $actor } te ha quitado
event-added-names =
    { $by ->
        [you] Has añadido a { $names }
       *[other] { $actor } ha añadido a { $names }
    }
event-removed-names =
    { $by ->
        [you] Has quitado a { $names }
       *[other] { $actor } ha quitado a { $names }
    }
event-archived-group =
    { $by ->
        [you] Has archivado este grupo para todos
       *[other] { $actor } ha archivado este grupo para todos
    }
event-restored-group =
    { $by ->
        [you] Has restaurado este grupo
       *[other] { $actor } ha restaurado este grupo
    }
event-opened-group =
    { $by ->
        [you] Has abierto este grupo, sin sus mensajes anteriores
       *[other] { $actor } ha abierto este grupo, sin sus mensajes anteriores
    }
event-opened-group-history =
    { $by ->
        [you] Has abierto este grupo, con sus mensajes anteriores
       *[other] { $actor } ha abierto este grupo, con sus mensajes anteriores
    }
