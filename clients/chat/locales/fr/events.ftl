event-a-reader = lecteur
event-a-member = membre
event-an-admin = administrateur
event-an-owner = propriétaire
event-pinned-a-message =
    { $by ->
        [you] Vous avez épinglé un message
       *[other] { $actor } a épinglé un message
    }
event-unpinned-a-message =
    { $by ->
        [you] Vous avez désépinglé un message
       *[other] { $actor } a désépinglé un message
    }
event-named-this-group-title =
    { $by ->
        [you] Vous avez nommé ce groupe « { $title } »
       *[other] { $actor } a nommé ce groupe « { $title } »
    }
event-removed-name-group =
    { $by ->
        [you] Vous avez retiré le nom de ce groupe
       *[other] { $actor } a retiré le nom de ce groupe
    }
event-changed-topic-topic =
    { $by ->
        [you] Vous avez changé le sujet en « { $topic } »
       *[other] { $actor } a changé le sujet en « { $topic } »
    }
event-changed-photo-group =
    { $by ->
        [you] Vous avez changé la photo de ce groupe
       *[other] { $actor } a changé la photo de ce groupe
    }
event-removed-photo-group =
    { $by ->
        [you] Vous avez retiré la photo de ce groupe
       *[other] { $actor } a retiré la photo de ce groupe
    }
event-allowed-only-owners-write =
    { $by ->
        [you] Vous avez autorisé seulement les propriétaires à écrire
       *[other] { $actor } a autorisé seulement les propriétaires à écrire
    }
event-allowed-only-admins-write =
    { $by ->
        [you] Vous avez autorisé seulement les administrateurs à écrire
       *[other] { $actor } a autorisé seulement les administrateurs à écrire
    }
event-allowed-everyone-to-write =
    { $by ->
        [you] Vous avez autorisé tout le monde à écrire
       *[other] { $actor } a autorisé tout le monde à écrire
    }
event-set-limit-how-often =
    { $by ->
        [you] Vous avez limité la fréquence des messages des membres
       *[other] { $actor } a limité la fréquence des messages des membres
    }
event-removed-limit-how-often =
    { $by ->
        [you] Vous avez levé la limite de fréquence des messages
       *[other] { $actor } a levé la limite de fréquence des messages
    }
event-hid-earlier-messages-new =
    { $by ->
        [you] Vous avez masqué les anciens messages aux nouveaux membres
       *[other] { $actor } a masqué les anciens messages aux nouveaux membres
    }
event-let-new-members-read =
    { $by ->
        [you] Vous avez permis aux nouveaux membres de lire les anciens messages
       *[other] { $actor } a permis aux nouveaux membres de lire les anciens messages
    }
event-changed-settings-group =
    { $by ->
        [you] Vous avez modifié les paramètres de ce groupe
       *[other] { $actor } a modifié les paramètres de ce groupe
    }
you-object = vous
event-actor-banned-you = { $actor } vous a banni
event-banned-name =
    { $by ->
        [you] Vous avez banni { $name }
       *[other] { $actor } a banni { $name }
    }
event-became-role =
    { $by ->
        [you] Vous êtes maintenant { $role }
       *[other] { $actor } est maintenant { $role }
    }
event-actor-muted-you = { $actor } vous a mis en sourdine
event-muted-name =
    { $by ->
        [you] Vous avez mis { $name } en sourdine
       *[other] { $actor } a mis { $name } en sourdine
    }
event-actor-made-you-role = { $actor } vous a nommé { $role }
event-made-name-role =
    { $by ->
        [you] Vous avez nommé { $name } { $role }
       *[other] { $actor } a nommé { $name } { $role }
    }
event-keys-given-who = Les clés ont été remises à { $who }.
event-besides-keys-held-who = En plus de vous, les clés sont détenues par { $who }.
event-keys-given-who-author = Les clés ont été remises à { $who } par { $author }.
event-keys-changed-actor-who = Les clés ont été changées par { $actor }, et les nouvelles n’ont pas été remises à { $who }.
event-keys-changed-who-did = Les clés ont été changées, et les nouvelles n’ont pas été remises à { $who }.
event-device-added-who-author = Un appareil a été ajouté pour { $who } par { $author }.
event-device-added-who = Un appareil a été ajouté pour { $who }.
event-device-removed-who-author = Un appareil a été retiré pour { $who } par { $author }.
event-device-removed-who = Un appareil a été retiré pour { $who }.
event-device-new-safety-code = Un appareil avec un nouveau code de sécurité a été ajouté pour { $who } par { $author }.
event-device-new-safety-code-added = Un appareil avec un nouveau code de sécurité a été ajouté pour { $who }.
event-no-device-logged-who = Aucun appareil n’est connecté pour { $who }. Ceci sera lisible plus tard avec la clé de récupération.
event-change-keys-name-left = Un changement de clés par { $name } a laissé cet appareil de côté.
event-count-more-messages-deleted = { $count } autres messages ont été supprimés
event-count-more-messages-cannot = { $count } autres messages sont illisibles
event-created-group-names =
    { $by ->
        [you] Vous avez créé ce groupe avec { $names }
       *[other] { $actor } a créé ce groupe avec { $names }
    }
event-created-this-group =
    { $by ->
        [you] Vous avez créé ce groupe
       *[other] { $actor } a créé ce groupe
    }
event-joined =
    { $by ->
        [you] Vous avez rejoint le groupe
       *[other] { $actor } a rejoint le groupe
    }
event-left =
    { $by ->
        [you] Vous avez quitté le groupe
       *[other] { $actor } a quitté le groupe
    }
event-actor-added-you = { $actor } vous a ajouté
event-actor-removed-you = { $actor } vous a retiré
event-added-names =
    { $by ->
        [you] Vous avez ajouté { $names }
       *[other] { $actor } a ajouté { $names }
    }
event-removed-names =
    { $by ->
        [you] Vous avez retiré { $names }
       *[other] { $actor } a retiré { $names }
    }
event-archived-group =
    { $by ->
        [you] Vous avez archivé ce groupe pour tout le monde
       *[other] { $actor } a archivé ce groupe pour tout le monde
    }
event-restored-group =
    { $by ->
        [you] Vous avez restauré ce groupe
       *[other] { $actor } a restauré ce groupe
    }
event-opened-group =
    { $by ->
        [you] Vous avez ouvert ce groupe, sans ses anciens messages
       *[other] { $actor } a ouvert ce groupe, sans ses anciens messages
    }
event-opened-group-history =
    { $by ->
        [you] Vous avez ouvert ce groupe, avec ses anciens messages
       *[other] { $actor } a ouvert ce groupe, avec ses anciens messages
    }
