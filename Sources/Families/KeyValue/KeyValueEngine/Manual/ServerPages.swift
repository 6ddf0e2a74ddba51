import EngineAPI

extension KeyValueManual {
  /// Pages of the commands on the server as a whole.
  static var server: [ManualPage] {
    group(
      "server",
      [
        page(
          "BGREWRITEAOF", "",
          "Rewrites the log to the minimum needed to restore the data.", "O(N), N keys"),
        page(
          "BGSAVE", "[SCHEDULE]",
          "Writes a snapshot of the data, as SAVE does.", "O(N), N keys"),
        page(
          "COMMAND", "",
          "Describes all commands. See also its subcommands.", "O(N), N commands"),
        page(
          "COMMAND COUNT", "",
          "Counts the commands.", "O(1)"),
        page(
          "COMMAND DOCS", "[command-name [command-name ...]]",
          "Returns the summary, group and complexity of commands.", "O(N), N commands"),
        page(
          "COMMAND GETKEYS", "command [arg ...]",
          "Extracts the keys from a full command.", "O(N), N words",
          ("COMMAND GETKEYS MSET a 1 b 2", #"1) "a"\#n2) "b""#)),
        page(
          "COMMAND GETKEYSANDFLAGS", "command [arg [arg ...]]",
          "Returns the keys of a command, each with flags that say how the command uses it.",
          "O(N), N arguments",
          ("COMMAND GETKEYSANDFLAGS GET a", #"1) 1) "a"\#n   2) 1) RO\#n      2) access"#)),
        page(
          "COMMAND INFO", "[command-name [command-name ...]]",
          "Returns the arity, flags and key positions of commands.", "O(N), N commands",
          ("COMMAND INFO nosuch", "1) (nil)")),
        page(
          "COMMAND LIST", "[FILTERBY <MODULE module-name | ACLCAT category | PATTERN pattern>]",
          "Lists the names of all commands.", "O(N), N commands"),
        page(
          "CONFIG", "",
          "Reads and changes settings. See its subcommands.", ""),
        page(
          "CONFIG GET", "parameter [parameter ...]",
          "Returns the settings whose names match patterns.", "O(N), N settings",
          ("CONFIG GET maxmemory-samples", #"1) "maxmemory-samples"\#n2) "5""#),
          (
            "CONFIG GET hash-max-list*",
            """
            1) "hash-max-listpack-entries"
            2) "512"
            3) "hash-max-listpack-value"
            4) "64"
            """
          )),
        page(
          "CONFIG RESETSTAT", "",
          "Sets the counters of INFO back to zero.", "O(1)",
          ("CONFIG RESETSTAT", "OK")),
        page(
          "CONFIG REWRITE", "",
          "Always fails, because Loupe has no configuration file.", "O(1)",
          ("CONFIG REWRITE", "(error) ERR The server is running without a config file")),
        page(
          "CONFIG SET", "parameter value [parameter value ...]",
          "Changes one or more settings atomically.", "O(N), N settings",
          ("CONFIG SET maxmemory-samples 5", "OK"),
          (
            "CONFIG SET nosuch 1",
            """
            (error) ERR Unknown option or number of arguments for CONFIG SET - 'nosuch'
            """
          )),
        page(
          "DEBUG", "",
          "Inspects values and tests recovery. See its subcommands.", ""),
        page(
          "DEBUG OBJECT", "key",
          "Shows how a value is stored.", "O(1)"),
        page(
          "DEBUG POPULATE", "count [prefix [size]]",
          "Creates many string keys at once: `prefix:0`, `prefix:1` and so on.", "O(N), N keys",
          ("DEBUG POPULATE 3 page", "OK"), ("GET page:2", #""value:2""#)),
        page(
          "DEBUG RELOAD", "",
          "Writes all data to the disk and reads it back.", "O(N), N keys"),
        page(
          "INFO", "[section [section ...]]",
          "Returns server information and statistics, by section.", "O(1)"),
        page(
          "LASTSAVE", "",
          "Returns the time of the last snapshot, in seconds since 1970.", "O(1)"),
        page(
          "LATENCY", "",
          "Reports latency spikes. See its subcommands.", ""),
        page(
          "LATENCY DOCTOR", "",
          "Returns a readable report of latency spikes.", "O(1)"),
        page(
          "LATENCY GRAPH", "event",
          "Draws a graph of an event's latency samples.", "O(1)",
          ("LATENCY GRAPH command", "(error) ERR No samples available for event 'command'")),
        page(
          "LATENCY HISTOGRAM", "[command [command ...]]",
          "Returns a histogram of command latencies in power-of-two buckets.", "O(N), N commands"),
        page(
          "LATENCY HISTORY", "event",
          "Lists the latency samples of an event.", "O(1)",
          ("LATENCY HISTORY command", "(empty array)")),
        page(
          "LATENCY LATEST", "",
          "Lists the latest slow events.", "O(1)",
          ("LATENCY LATEST", "(empty array)")),
        page(
          "LATENCY RESET", "[event [event ...]]",
          "Clears the latency samples and returns the number of event types cleared.", "O(1)",
          ("LATENCY RESET", "(integer) 0")),
        page(
          "LOLWUT", "[VERSION version]",
          "Shows the version.", "O(1)"),
        page(
          "MEMORY", "",
          "Reports memory use. See its subcommands.", ""),
        page(
          "MEMORY MALLOC-STATS", "",
          "Refers to MEMORY STATS, because Loupe has no allocator statistics.", "O(1)"),
        page(
          "MEMORY PURGE", "",
          "Releases unused memory to the operating system where possible.", "O(1)",
          ("MEMORY PURGE", "OK")),
        page(
          "MEMORY STATS", "",
          "Returns memory statistics.", "O(1)"),
        page(
          "MEMORY USAGE", "key [SAMPLES count]",
          "Returns the bytes that a key and its value use in Loupe, which differ from Redis.",
          "O(N), N samples",
          ("MEMORY USAGE none", "(nil)")),
        page(
          "MONITOR", "",
          "Streams every command that other sessions run. RESET stops it.", "O(1)"),
        page(
          "ROLE", "",
          "Reports whether this server is a primary or a replica, and its offset.", "O(1)"),
        page(
          "SAVE", "",
          "Writes a snapshot of the data and shortens the log.", "O(N), N keys"),
        page(
          "SLOWLOG", "",
          "Manages the log of slow commands. See its subcommands.", ""),
        page(
          "SLOWLOG GET", "[count]",
          "Lists the latest slow commands.", "O(N), N entries returned",
          ("SLOWLOG RESET", "OK"), ("SLOWLOG GET", "(empty array)")),
        page(
          "SLOWLOG LEN", "",
          "Counts the entries of the slow log.", "O(1)",
          ("SLOWLOG RESET", "OK"), ("SLOWLOG LEN", "(integer) 0")),
        page(
          "SLOWLOG RESET", "",
          "Empties the slow log.", "O(N), N entries",
          ("SLOWLOG RESET", "OK")),
        page(
          "TIME", "",
          "Returns the Unix time in seconds and microseconds.", "O(1)"),
        page(
          "WAIT", "numreplicas timeout",
          "Waits for replicas to acknowledge writes. Without replicas, it returns 0 at once.",
          "O(1)",
          ("WAIT 0 1", "(integer) 0")),
        page(
          "WAITAOF", "numlocal numreplicas timeout",
          "Returns when all earlier writes are synced to the append-only log. It works only on a "
            + "standalone server, so it reports 0 replicas.",
          "O(1)", ("SET a 1", "OK"), ("WAITAOF 1 0 0", "1) (integer) 1\n2) (integer) 0")),
      ])
  }
}
