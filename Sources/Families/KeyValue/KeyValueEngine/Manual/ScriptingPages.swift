import EngineAPI

extension KeyValueManual {
  /// Pages of scripts and of functions.
  static var scripting: [ManualPage] {
    group(
      "scripting",
      [
        page(
          "EVAL", "script numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a Lua 5.1 script atomically. The script gets its keys in KEYS and its other "
            + "arguments in ARGV, and runs commands with redis.call.",
          "depends on the script",
          ("EVAL 'return ARGV[1]' 0 hello", #""hello""#),
          ("SET lock:a token", "OK"),
          (
            "EVAL \"if redis.call('GET', KEYS[1]) == ARGV[1] then "
              + "return redis.call('DEL', KEYS[1]) end return 0\" 1 lock:a token",
            "(integer) 1"
          )),
        page(
          "EVALSHA", "sha1 numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a cached script by its SHA-1 digest.", "depends on the script",
          ("SCRIPT LOAD 'return 1'", #""e0e1f9fabfc9d4800c877a703b823ac0578ff8db""#),
          ("EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0", "(integer) 1")),
        page(
          "EVALSHA_RO", "sha1 numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a cached script in read-only mode.", "depends on the script"),
        page(
          "EVAL_RO", "script numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a script in read-only mode.", "depends on the script",
          ("EVAL_RO \"return redis.call('EXISTS', KEYS[1])\" 1 none", "(integer) 0")),
        page(
          "SCRIPT", "",
          "Manages the script cache. See its subcommands.", ""),
        page(
          "SCRIPT EXISTS", "sha1 [sha1 ...]",
          "Checks which scripts are in the cache.", "O(N), N digests",
          ("SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db", "1) (integer) 0")),
        page(
          "SCRIPT FLUSH", "[ASYNC | SYNC]",
          "Empties the script cache.", "O(N), N scripts",
          ("SCRIPT FLUSH", "OK")),
        page(
          "SCRIPT KILL", "",
          "Stops another client's long script, unless it has written. At the prompt, use Ctrl-C.",
          "O(1)",
          ("SCRIPT KILL", "(error) NOTBUSY No scripts in execution right now.")),
        page(
          "SCRIPT LOAD", "script",
          "Caches a script and returns its SHA-1 digest.", "O(N), N bytes",
          ("SCRIPT LOAD 'return 1'", #""e0e1f9fabfc9d4800c877a703b823ac0578ff8db""#)),
      ] + functions)
  }

  private static var functions: [ManualPage] {
    [
      page(
        "FCALL", "function numkeys [key [key ...]] [arg [arg ...]]",
        "Calls a library function, passing its keys and its other arguments as two tables.",
        "depends on the function",
        (
          "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('first', "
            + "function(keys, args) return args[1] end)\"",
          #""lib""#
        ),
        ("FCALL first 0 hello", #""hello""#)),
      page(
        "FCALL_RO", "function numkeys [key [key ...]] [arg [arg ...]]",
        "Calls a function that has the no-writes flag.", "depends on the function",
        ("FCALL_RO none 0", "(error) ERR Function not found")),
      page(
        "FUNCTION", "",
        "Manages function libraries, which persist with the data. See its subcommands.", ""),
      page(
        "FUNCTION DELETE", "library-name",
        "Removes a library with its functions.", "O(1)",
        ("FUNCTION DELETE none", "(error) ERR Library not found")),
      page(
        "FUNCTION DUMP", "",
        "Serializes all libraries for FUNCTION RESTORE, in Loupe or in Redis.",
        "O(N), N libraries"),
      page(
        "FUNCTION FLUSH", "[ASYNC | SYNC]",
        "Removes all libraries.", "O(N), N libraries",
        ("FUNCTION FLUSH", "OK")),
      page(
        "FUNCTION KILL", "",
        "Stops another client's long function, unless it has written. At the prompt, use Ctrl-C.",
        "O(1)",
        ("FUNCTION KILL", "(error) NOTBUSY No scripts in execution right now.")),
      page(
        "FUNCTION LIST", "[LIBRARYNAME library-name-pattern] [WITHCODE]",
        "Lists the libraries and their functions.", "O(N), N functions",
        ("FUNCTION LIST", "(empty array)")),
      page(
        "FUNCTION LOAD", "[REPLACE] function-code",
        "Adds a library: a line `#!lua name=…`, and a script that registers functions.",
        "O(N), N bytes",
        ("FUNCTION LOAD 'return 1'", "(error) ERR Missing library metadata")),
      page(
        "FUNCTION RESTORE", "serialized-value [FLUSH | APPEND | REPLACE]",
        "Adds the libraries of a FUNCTION DUMP.", "O(N), N libraries"),
      page(
        "FUNCTION STATS", "",
        "Counts libraries and functions.", "O(1)"),
    ]
  }
}
