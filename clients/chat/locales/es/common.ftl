administration = Administración
a-group = un grupo
least-min-characters-short = Al menos { $min } caracteres. Una frase corta va bien.
new-password = Contraseña nueva
create-account = Crear cuenta
create-an-account = Crear una cuenta
full-name = Nombre completo
username = Nombre de usuario
password = Contraseña
this-person = esta persona
copied = Copiado
copy = Copiar
continue = Continuar
loading = Cargando…
remove = Quitar
add = Añadir
group = Grupo
people = Personas
invite-people = Invitar a personas
save = Guardar
quoted-text = «{ $text }»
admin = Admin
link = Enlace
copy-link = Copiar enlace
name = Nombre
bot = Bot
devices-devices = Dispositivos: { $devices }
all-chats = Todos los chats
new-version = Hay una versión nueva.
reload = Recargar
later = Más tarde
account-erased-messages-files = Tu cuenta se ha eliminado. Tus mensajes y archivos se están borrando.
who-window = ¿Quién eres en esta ventana?
create-another-account = Crear otra cuenta
someone-else = ¿Otra persona?
log-in = Iniciar sesión
logged-out-log-again = Se ha cerrado tu sesión. Vuelve a iniciarla para continuar.
others-find-add-full = Los demás te encuentran con él. Añade tu nombre completo después, en Ajustes.
have-an-account = ¿Ya tienes cuenta?
new-here = ¿Primera vez aquí?
new-here-ask-people = ¿Primera vez aquí? Pide una invitación a los responsables de este servidor. También restablecen contraseñas.
enter-your-username = Introduce tu nombre de usuario.
enter-your-password = Introduce tu contraseña.
encrypted-message = Mensaje cifrado
message-deleted = Mensaje eliminado
voice-call = Llamada de voz
video-call = Videollamada
connecting = Conectando…
count-people =
    { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }
no-longer-chat = Ya no estás en este chat.
you = Tú
write-to-title = Escribir a { $title }
send = Enviar
messages = Mensajes
someone = Alguien
block = Bloquear
report = Denunciar
delete = Eliminar
keep = Conservar
chats = Chats
encrypted = Cifrado
members = Miembros
count-new-replies =
    { $count ->
        [one] { $count } respuesta nueva
       *[other] { $count } respuestas nuevas
    }
you-inline = tú
thread = Hilo
count-replies =
    { $count ->
        [one] { $count } respuesta
       *[other] { $count } respuestas
    }
this-group-was-deleted = Este grupo se ha eliminado
unblock = Desbloquear
try-again = Reintentar
new-message = Mensaje nuevo
online = En línea
discard = Descartar
emoji = Emojis
encryption = Cifrado
someone-inline = alguien
file = Archivo
video = Vídeo
photo = Foto
close = Cerrar
voice-note = Nota de voz
no-longer-available = Ya no está disponible
notes-to-self = Mis notas
looking = Buscando…
browse-open-groups = Explorar grupos abiertos
invite-with-a-link = Invitar con un enlace
webhooks = Webhooks
until-time = Hasta: { $time }
cancel = Cancelar
stay = Quedarme
new-chat = Chat nuevo
call-count-people = { $call }, { $count } personas
call-ringing = { $call }, sonando
call-declined-text = { $call }, rechazada
call-no-answer = { $call }, sin respuesta
missed-video-call = Videollamada perdida
missed-voice-call = Llamada de voz perdida
call-duration = { $call }, { $duration }
mark-as-read = Marcar como leído
mark-as-unread = Marcar como no leído
unmute = Dejar de silenciar
mute = Silenciar
mute-for-an-hour = Silenciar una hora
notify-about-everything = Notificar todo
notify-about-mentions = Notificar solo menciones
move-out-archive = Desarchivar
action-archive = Archivar
browser = Navegador
browser-on-system = { $browser } en { $system }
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
count-others = { $count } más
deleted-account = Cuenta eliminada
this-account-was-deleted = Esta cuenta se ha eliminado.
this-account-is-disabled = Esta cuenta está desactivada.
webhook = Webhook
can-only-read = Solo lectura
owner = Propietario
admin-muted-here = Un administrador te ha silenciado aquí.
can-only-read-here = Aquí solo puedes leer.
only-owners-can-write = Aquí solo pueden escribir los propietarios.
only-admins-can-write = Aquí solo pueden escribir los administradores.
names-min-max-characters = Los nombres tienen de { $min } a { $max } caracteres.
use-only-letters-z = Usa solo letras de la a a la z, dígitos y los caracteres . _ -
name-no-dot-end = Un nombre no termina en punto ni tiene dos seguidos.
use-least-min-characters = Usa al menos { $min } caracteres.
use-most-max-characters = Usa como máximo { $max } caracteres.
today = Hoy
yesterday = Ayer
active-count-minutes-ago =
    { $count ->
        [one] Última vez hace { $count } minuto
       *[other] Última vez hace { $count } minutos
    }
active-at-time = Última vez hoy, { $time }
active-yesterday = Última vez ayer
active-on-day = Última vez el { $day }
count-seconds =
    { $count ->
        [one] { $count } segundo
       *[other] { $count } segundos
    }
count-minutes =
    { $count ->
        [one] { $count } minuto
       *[other] { $count } minutos
    }
count-days =
    { $count ->
        [one] { $count } día
       *[other] { $count } días
    }
seconds-s = { $seconds } s
others = otros
only-you = Solo tú
find-chats-people-messages = Buscar chats, personas y mensajes
keyboard-shortcuts = Atajos de teclado
log-out = Cerrar sesión
settings = Ajustes
words-stay-device = Tu búsqueda no sale del dispositivo
words-go-server = Tu búsqueda se envía al servidor
back-online = Otra vez en línea
offline = Sin conexión.
try-now = Reintentar
trying-again-in-duration = Nuevo intento en { $duration }.
trying-again = Reintentando…
smileys = Caras
ui-people = Personas
nature = Naturaleza
food = Comida
travel = Viajes
activities = Actividades
objects = Objetos
symbols = Símbolos
flags = Banderas
common = Frecuentes
ui-none = ninguno
light = claro
medium-light = claro medio
medium = medio
medium-dark = oscuro medio
dark = oscuro
nothing-found = Sin resultados
skin-tone = Tono de piel
find-emoji = Buscar emoji (en inglés)
list-cant-loaded-while = Esta lista no se puede cargar sin conexión.
invisible = Invisible
switch-between-light-dark = Cambiar entre claro y oscuro
account = Cuenta
switch-account = Cambiar de cuenta
throng-at-host = Throng en { $host }
is-typing = está escribiendo
names-are-typing =
    { $count ->
        [one] { $names } está escribiendo
       *[other] { $names } están escribiendo
    }
not-loaded-trying-again = No se ha cargado. Reintentando…
not-loaded-while-offline = No se carga sin conexión
worker-call = Llamada
session-all-members = Todos los miembros
session-members-online = Miembros en línea
