import EngineAPI

extension KeyValueManual {
  /// Pages of the commands on the session itself.
  static var connection: [ManualPage] {
    group(
      "connection",
      [
        page(
          "AUTH", "[username] password",
          "Authenticates the client. Loupe's sessions need no password.", "O(1)"),
        page(
          "CLIENT", "",
          "Inspects, names and unblocks sessions. See its subcommands.", ""),
        page(
          "CLIENT CACHING", "<YES | NO>",
          "Controls whether the next command's keys are tracked in OPTIN or OPTOUT mode.", "O(1)"
        ),
        page(
          "CLIENT GETREDIR", "",
          "Returns the ID of the client that receives invalidations: 0 for no redirect, -1 if "
            + "tracking is off.",
          "O(1)",
          ("CLIENT GETREDIR", "(integer) -1")),
        page(
          "CLIENT GETNAME", "",
          "Returns the name of the session, nil if it has none.", "O(1)",
          ("CLIENT GETNAME", "(nil)"), ("CLIENT SETNAME worker", "OK"),
          ("CLIENT GETNAME", #""worker""#)),
        page(
          "CLIENT ID", "",
          "Returns the ID of the session.", "O(1)"),
        page(
          "CLIENT INFO", "",
          "Returns a one-line description of the session.", "O(1)"),
        page(
          "CLIENT KILL",
          "<session | [ID client-id] [TYPE <NORMAL | MASTER | REPLICA | PUBSUB>] [USER username] "
            + "[ADDR session] [SKIPME <YES | NO>]>",
          "Closes client connections and resets their session state.", "O(N), N sessions",
          ("CLIENT KILL ID 999999", "(integer) 0")),
        page(
          "CLIENT LIST",
          "[TYPE <NORMAL | MASTER | REPLICA | PUBSUB>] [ID client-id [client-id ...]]",
          "Lists all sessions, one per line.", "O(N), N sessions"),
        page(
          "CLIENT NO-EVICT", "<ON | OFF>",
          "Has no effect, because Loupe never evicts clients.", "O(1)",
          ("CLIENT NO-EVICT ON", "OK")),
        page(
          "CLIENT NO-TOUCH", "<ON | OFF>",
          "Keeps this session's commands, except TOUCH, from updating keys' LRU and LFU data.",
          "O(1)", ("CLIENT NO-TOUCH ON", "OK")),
        page(
          "CLIENT PAUSE", "timeout [WRITE | ALL]",
          "Suspends all commands, or only writes, for a number of milliseconds.", "O(1)",
          ("CLIENT PAUSE 0", "OK")),
        page(
          "CLIENT REPLY", "<ON | OFF | SKIP>",
          "Turns replies on or off. SKIP suppresses the reply to the next command.",
          "O(1)",
          ("CLIENT REPLY ON", "OK")),
        page(
          "CLIENT SETINFO", "<LIB-NAME libname | LIB-VER libver>",
          "Records the client library's name or version, for CLIENT LIST.", "O(1)",
          ("CLIENT SETINFO LIB-NAME redis-py", "OK")),
        page(
          "CLIENT SETNAME", "connection-name",
          "Names the session, for CLIENT LIST.", "O(1)",
          ("CLIENT SETNAME worker", "OK"), ("CLIENT GETNAME", #""worker""#)),
        page(
          "CLIENT TRACKING",
          "<ON | OFF> [REDIRECT client-id] [PREFIX prefix [PREFIX prefix ...]] [BCAST] [OPTIN] "
            + "[OPTOUT] [NOLOOP]",
          "Notifies this session when keys that it has read change, for client-side caching.",
          "O(1)",
          ("CLIENT TRACKING ON", "OK"), ("CLIENT TRACKING OFF", "OK")),
        page(
          "CLIENT TRACKINGINFO", "",
          "Returns the session's tracking settings.", "O(1)"),
        page(
          "CLIENT UNPAUSE", "",
          "Ends a pause and runs the suspended commands.", "O(N), N commands that wait",
          ("CLIENT UNPAUSE", "OK")),
        page(
          "CLIENT UNBLOCK", "client-id [TIMEOUT | ERROR]",
          "Unblocks another session, with a timeout or an error.",
          "O(log N), N sessions",
          ("CLIENT UNBLOCK 999999", "(integer) 0")),
        page(
          "ECHO", "message",
          "Returns its argument.", "O(1)",
          ("ECHO hello", #""hello""#)),
        page(
          "HELLO", "[protover [AUTH username password] [SETNAME clientname]]",
          "Selects the protocol version, 2 or 3, and returns server information.", "O(1)"),
        page(
          "PING", "[message]",
          "Returns PONG, or its argument.", "O(1)",
          ("PING", "PONG"), ("PING hello", #""hello""#)),
        page(
          "QUIT", "",
          "Closes the connection.", "O(1)"),
        page(
          "RESET", "",
          "Resets the session: discards its transaction and subscriptions, and selects database 0.",
          "O(1)",
          ("MULTI", "OK"), ("RESET", "RESET"), ("PING", "PONG")),
        page(
          "SELECT", "index",
          "Selects a database, 0 to 15.", "O(1)",
          ("SET a 1", "OK"), ("SELECT 1", "OK"), ("EXISTS a", "(integer) 0")),
      ])
  }
}
