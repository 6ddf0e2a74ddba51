import EngineAPI

extension KeyValueManual {
  private static let fieldList = "FIELDS numfields field [field ...]"
  private static let fieldTimes =
    "EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds"
  private static let sessionHash = ("HSET session token abc user ann", "(integer) 2")

  /// Pages of the commands that set the TTLs of hash fields.
  static var hashFieldExpiry: [ManualPage] {
    group(
      "hash",
      [
        page(
          "HEXPIRE", "key seconds [NX | XX | GT | LT] \(fieldList)",
          "Sets the TTL of hash fields in seconds. For each field, it returns 1 if the TTL was "
            + "set, 0 if the condition failed, 2 if a TTL of 0 deleted the field, or -2 if the "
            + "field does not exist.",
          "O(log N) per field", sessionHash,
          ("HEXPIRE session 60 FIELDS 2 token none", "1) (integer) 1\n2) (integer) -2"),
          ("HEXPIRE session 30 GT FIELDS 1 token", "1) (integer) 0")),
        page(
          "HPEXPIRE", "key milliseconds [NX | XX | GT | LT] \(fieldList)",
          "Sets the TTL of hash fields in milliseconds.", "O(log N) per field", sessionHash,
          ("HPEXPIRE session 1500 FIELDS 1 token", "1) (integer) 1")),
        page(
          "HEXPIREAT", "key unix-time-seconds [NX | XX | GT | LT] \(fieldList)",
          "Sets the expiration time of hash fields as a Unix timestamp in seconds.",
          "O(log N) per field", sessionHash,
          ("HEXPIREAT session 33177117420 FIELDS 1 token", "1) (integer) 1")),
        page(
          "HPEXPIREAT", "key unix-time-milliseconds [NX | XX | GT | LT] \(fieldList)",
          "Sets the expiration time of hash fields as a Unix timestamp in milliseconds.",
          "O(log N) per field", sessionHash,
          ("HPEXPIREAT session 33177117420000 FIELDS 1 token", "1) (integer) 1")),
        page(
          "HPERSIST", "key \(fieldList)",
          "Removes the TTL of hash fields. HSET also removes it, but HINCRBY keeps it.",
          "O(log N) per field", sessionHash,
          ("HEXPIRE session 60 FIELDS 1 token", "1) (integer) 1"),
          ("HPERSIST session FIELDS 2 token user", "1) (integer) 1\n2) (integer) -1")),
        page(
          "HSETEX",
          "key [FNX | FXX] [\(fieldTimes) | KEEPTTL] FIELDS numfields field value "
            + "[field value ...]",
          "Sets hash fields and their TTL. FNX requires that none of them exists, and FXX that "
            + "all do.",
          "O(log N) per field", ("HSETEX session EX 60 FIELDS 1 token abc", "(integer) 1"),
          ("HSETEX session FNX FIELDS 1 token xyz", "(integer) 0")),
      ])
  }

  /// Pages of the commands that read hash fields or their TTLs.
  static var hashFieldReads: [ManualPage] {
    let expiring = ("HEXPIREAT session 33177117420 FIELDS 1 token", "1) (integer) 1")
    return group(
      "hash",
      [
        page(
          "HTTL", "key \(fieldList)",
          "Returns the TTL of hash fields in seconds: -1 for a field without a TTL, -2 for one "
            + "that does not exist.",
          "O(1) per field", sessionHash, ("HEXPIRE session 60 FIELDS 1 token", "1) (integer) 1"),
          ("HTTL session FIELDS 2 token user", "1) (integer) 60\n2) (integer) -1")),
        page(
          "HPTTL", "key \(fieldList)", "Returns the TTL of hash fields in milliseconds.",
          "O(1) per field", sessionHash, ("HPTTL session FIELDS 1 user", "1) (integer) -1")),
        page(
          "HEXPIRETIME", "key \(fieldList)",
          "Returns the expiration time of hash fields in Unix seconds.", "O(1) per field",
          sessionHash, expiring,
          ("HEXPIRETIME session FIELDS 1 token", "1) (integer) 33177117420")),
        page(
          "HPEXPIRETIME", "key \(fieldList)",
          "Returns the expiration time of hash fields in Unix milliseconds.", "O(1) per field",
          sessionHash, expiring,
          ("HPEXPIRETIME session FIELDS 1 token", "1) (integer) 33177117420000")),
        page(
          "HGETEX", "key [\(fieldTimes) | PERSIST] \(fieldList)",
          "Returns the values of hash fields, and sets or removes their TTL.",
          "O(log N) per field", sessionHash, ("HGETEX session EX 60 FIELDS 1 token", #"1) "abc""#),
          ("HTTL session FIELDS 1 token", "1) (integer) 60")),
        page(
          "HGETDEL", "key \(fieldList)", "Returns the values of hash fields, and deletes them.",
          "O(1) per field", sessionHash, ("HGETDEL session FIELDS 1 token", #"1) "abc""#),
          ("HKEYS session", #"1) "user""#)),
      ])
  }
}
