event-a-reader = Leser
event-a-member = Mitglied
event-an-admin = Admin
event-an-owner = Inhaber
event-pinned-a-message =
    { $by ->
        [you] Du hast eine Nachricht angeheftet
       *[other] { $actor } hat eine Nachricht angeheftet
    }
event-unpinned-a-message =
    { $by ->
        [you] Du hast eine Nachricht gelöst
       *[other] { $actor } hat eine Nachricht gelöst
    }
event-named-this-group-title =
    { $by ->
        [you] Du hast diese Gruppe „{ $title }“ genannt
       *[other] { $actor } hat diese Gruppe „{ $title }“ genannt
    }
event-removed-name-group =
    { $by ->
        [you] Du hast den Namen dieser Gruppe entfernt
       *[other] { $actor } hat den Namen dieser Gruppe entfernt
    }
event-changed-topic-topic =
    { $by ->
        [you] Du hast das Thema in „{ $topic }“ geändert
       *[other] { $actor } hat das Thema in „{ $topic }“ geändert
    }
event-changed-photo-group =
    { $by ->
        [you] Du hast das Foto dieser Gruppe geändert
       *[other] { $actor } hat das Foto dieser Gruppe geändert
    }
event-removed-photo-group =
    { $by ->
        [you] Du hast das Foto dieser Gruppe entfernt
       *[other] { $actor } hat das Foto dieser Gruppe entfernt
    }
event-allowed-only-owners-write =
    { $by ->
        [you] Du hast nur Inhabern das Schreiben erlaubt
       *[other] { $actor } hat nur Inhabern das Schreiben erlaubt
    }
event-allowed-only-admins-write =
    { $by ->
        [you] Du hast nur Admins das Schreiben erlaubt
       *[other] { $actor } hat nur Admins das Schreiben erlaubt
    }
event-allowed-everyone-to-write =
    { $by ->
        [you] Du hast allen das Schreiben erlaubt
       *[other] { $actor } hat allen das Schreiben erlaubt
    }
event-set-limit-how-often =
    { $by ->
        [you] Du hast begrenzt, wie oft Mitglieder schreiben können
       *[other] { $actor } hat begrenzt, wie oft Mitglieder schreiben können
    }
event-removed-limit-how-often =
    { $by ->
        [you] Du hast die Begrenzung aufgehoben, wie oft Mitglieder schreiben können
       *[other] { $actor } hat die Begrenzung aufgehoben, wie oft Mitglieder schreiben können
    }
event-hid-earlier-messages-new =
    { $by ->
        [you] Du hast frühere Nachrichten vor neuen Mitgliedern verborgen
       *[other] { $actor } hat frühere Nachrichten vor neuen Mitgliedern verborgen
    }
event-let-new-members-read =
    { $by ->
        [you] Du hast frühere Nachrichten für neue Mitglieder freigegeben
       *[other] { $actor } hat frühere Nachrichten für neue Mitglieder freigegeben
    }
event-changed-settings-group =
    { $by ->
        [you] Du hast die Einstellungen dieser Gruppe geändert
       *[other] { $actor } hat die Einstellungen dieser Gruppe geändert
    }
you-object = dich
event-actor-banned-you = { $actor } hat dich gesperrt
event-banned-name =
    { $by ->
        [you] Du hast { $name } gesperrt
       *[other] { $actor } hat { $name } gesperrt
    }
event-became-role =
    { $by ->
        [you] Du bist jetzt { $role }
       *[other] { $actor } ist jetzt { $role }
    }
event-actor-muted-you = { $actor } hat dich stummgeschaltet
event-muted-name =
    { $by ->
        [you] Du hast { $name } stummgeschaltet
       *[other] { $actor } hat { $name } stummgeschaltet
    }
event-actor-made-you-role = { $actor } hat dich zum { $role } gemacht
event-made-name-role =
    { $by ->
        [you] Du hast { $name } zum { $role } gemacht
       *[other] { $actor } hat { $name } zum { $role } gemacht
    }
event-keys-given-who = Die Schlüssel gingen an { $who }.
event-besides-keys-held-who = Außer an dich gingen die Schlüssel an { $who }.
event-keys-given-who-author = Die Schlüssel wurden durch { $author } an { $who } übergeben.
event-keys-changed-actor-who = Die Schlüssel wurden durch { $actor } geändert, und die neuen gingen nicht an { $who }.
event-keys-changed-who-did = Die Schlüssel wurden geändert, und die neuen gingen nicht an { $who }.
event-device-added-who-author = Für { $who } wurde durch { $author } ein Gerät hinzugefügt.
event-device-added-who = Für { $who } wurde ein Gerät hinzugefügt.
event-device-removed-who-author = Für { $who } wurde durch { $author } ein Gerät entfernt.
event-device-removed-who = Für { $who } wurde ein Gerät entfernt.
event-device-new-safety-code = Für { $who } wurde durch { $author } ein Gerät mit neuem Sicherheitscode hinzugefügt.
event-device-new-safety-code-added = Für { $who } wurde ein Gerät mit neuem Sicherheitscode hinzugefügt.
event-no-device-logged-who = Für { $who } ist kein Gerät angemeldet. Mit dem Wiederherstellungsschlüssel ist dies später lesbar.
event-change-keys-name-left = Ein Schlüsselwechsel durch { $name } hat dieses Gerät ausgelassen.
event-count-more-messages-deleted = { $count } weitere Nachrichten wurden gelöscht
event-count-more-messages-cannot = { $count } weitere Nachrichten sind nicht lesbar
event-created-group-names =
    { $by ->
        [you] Du hast diese Gruppe erstellt und { $names } hinzugefügt
       *[other] { $actor } hat diese Gruppe erstellt und { $names } hinzugefügt
    }
event-created-this-group =
    { $by ->
        [you] Du hast diese Gruppe erstellt
       *[other] { $actor } hat diese Gruppe erstellt
    }
event-joined =
    { $by ->
        [you] Du bist beigetreten
       *[other] { $actor } ist beigetreten
    }
event-left =
    { $by ->
        [you] Du hast die Gruppe verlassen
       *[other] { $actor } hat die Gruppe verlassen
    }
event-actor-added-you = { $actor } hat dich hinzugefügt
event-actor-removed-you = { $actor } hat dich entfernt
event-added-names =
    { $by ->
        [you] Du hast { $names } hinzugefügt
       *[other] { $actor } hat { $names } hinzugefügt
    }
event-removed-names =
    { $by ->
        [you] Du hast { $names } entfernt
       *[other] { $actor } hat { $names } entfernt
    }
event-archived-group =
    { $by ->
        [you] Du hast diese Gruppe für alle archiviert
       *[other] { $actor } hat diese Gruppe für alle archiviert
    }
event-restored-group =
    { $by ->
        [you] Du hast diese Gruppe wiederhergestellt
       *[other] { $actor } hat diese Gruppe wiederhergestellt
    }
event-opened-group =
    { $by ->
        [you] Du hast diese Gruppe geöffnet, ohne ihre früheren Nachrichten
       *[other] { $actor } hat diese Gruppe geöffnet, ohne ihre früheren Nachrichten
    }
event-opened-group-history =
    { $by ->
        [you] Du hast diese Gruppe geöffnet, mit ihren früheren Nachrichten
       *[other] { $actor } hat diese Gruppe geöffnet, mit ihren früheren Nachrichten
    }
