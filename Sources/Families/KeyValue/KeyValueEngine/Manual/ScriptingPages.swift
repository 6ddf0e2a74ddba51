import EngineAPI

extension KeyValueManual {
  /// Pages of scripts and of functions.
  static var scripting: [ManualPage] {
    group(
      "scripting",
      [
        page(
          "EVAL", "script numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a script in Lua 5.1, with nothing between its commands. It has its keys in KEYS, "
            + "the rest in ARGV, and calls commands with redis.call.",
          "what the script does",
          ("EVAL 'return ARGV[1]' 0 hello", #""hello""#),
          ("SET lock:a token", "OK"),
          (
            "EVAL \"if redis.call('GET', KEYS[1]) == ARGV[1] then "
              + "return redis.call('DEL', KEYS[1]) end return 0\" 1 lock:a token",
            "(integer) 1"
          )),
        page(
          "EVALSHA", "sha1 numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a script that is known already, by its SHA-1 digest.", "what the script does",
          ("SCRIPT LOAD 'return 1'", #""e0e1f9fabfc9d4800c877a703b823ac0578ff8db""#),
          ("EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0", "(integer) 1")),
        page(
          "EVALSHA_RO", "sha1 numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a known script that may change nothing.", "what the script does"),
        page(
          "EVAL_RO", "script numkeys [key [key ...]] [arg [arg ...]]",
          "Runs a script that may change nothing.", "what the script does",
          ("EVAL_RO \"return redis.call('EXISTS', KEYS[1])\" 1 none", "(integer) 0")),
        page(
          "SCRIPT", "",
          "Keeps scripts for EVALSHA: see its subcommands.", ""),
        page(
          "SCRIPT EXISTS", "sha1 [sha1 ...]",
          "Says which scripts are known.", "O(N), N digests",
          ("SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db", "1) (integer) 0")),
        page(
          "SCRIPT FLUSH", "[ASYNC | SYNC]",
          "Forgets all scripts.", "O(N), N scripts",
          ("SCRIPT FLUSH", "OK")),
        page(
          "SCRIPT KILL", "",
          "Would end a script; Ctrl-C does, and what the script had changed is taken back.", "O(1)",
          ("SCRIPT KILL", "(error) NOTBUSY No scripts in execution right now.")),
        page(
          "SCRIPT LOAD", "script",
          "Keeps a script and answers with its SHA-1 digest.", "O(N), N bytes",
          ("SCRIPT LOAD 'return 1'", #""e0e1f9fabfc9d4800c877a703b823ac0578ff8db""#)),
      ] + functions)
  }

  private static var functions: [ManualPage] {
    [
      page(
        "FCALL", "function numkeys [key [key ...]] [arg [arg ...]]",
        "Calls a function of a library; it gets its keys and the rest as two tables.",
        "what the function does",
        (
          "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('first', "
            + "function(keys, args) return args[1] end)\"",
          #""lib""#
        ),
        ("FCALL first 0 hello", #""hello""#)),
      page(
        "FCALL_RO", "function numkeys [key [key ...]] [arg [arg ...]]",
        "Calls a function that is marked as one that changes nothing.", "what the function does",
        ("FCALL_RO none 0", "(error) ERR Function not found")),
      page(
        "FUNCTION", "",
        "Keeps libraries of functions with the data: see its subcommands.", ""),
      page(
        "FUNCTION DELETE", "library-name",
        "Removes a library with its functions.", "O(1)",
        ("FUNCTION DELETE none", "(error) ERR Library not found")),
      page(
        "FUNCTION DUMP", "",
        "Answers with all libraries as bytes, for FUNCTION RESTORE, here or in a real server.",
        "O(N), N libraries"),
      page(
        "FUNCTION FLUSH", "[ASYNC | SYNC]",
        "Removes all libraries.", "O(N), N libraries",
        ("FUNCTION FLUSH", "OK")),
      page(
        "FUNCTION KILL", "",
        "Would end a function; Ctrl-C does, and what it had changed is taken back.", "O(1)",
        ("FUNCTION KILL", "(error) NOTBUSY No scripts in execution right now.")),
      page(
        "FUNCTION LIST", "[LIBRARYNAME library-name-pattern] [WITHCODE]",
        "Tells of libraries and their functions.", "O(N), N functions",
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
