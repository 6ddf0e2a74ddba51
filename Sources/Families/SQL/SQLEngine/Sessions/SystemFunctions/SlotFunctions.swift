import EngineAPI
import SQLSyntax

/// An operation on a replication slot, requested by a SQL function.
enum SlotRequest: Sendable {
  case create(name: String, plugin: String)
  case drop(name: String)
  /// Reads decoded changes. If `isConsuming`, the slot advances past the returned changes.
  case changes(
    name: String, before: UInt64?, countMax: Int?, options: [String], isConsuming: Bool)
  case advance(name: String, to: UInt64)
}

/// Functions for replication slots and WAL positions (LSNs).
///
/// **Source:** PostgreSQL 15, manual, 9.27.6 "Replication Management Functions".
enum SlotFunctions {
  static let functions: [FunctionDefinition] = slots + changes + [difference]

  private static let slots: [FunctionDefinition] = [
    systemSetFunction(
      "pg_create_logical_replication_slot("
        + "slot_name:name, plugin:name, temporary:bool, twophase:bool) setof record",
      outputs: [.init(name: "slot_name", type: .name), .init(name: "lsn", type: .lsn)], .volatile,
      defaults: [.bool(false), .bool(false)]
    ) { a, session, context throws(EngineError) in
      if a[2].boolean { throw .unsupported("a temporary replication slot") }
      if a[3].boolean { throw .unsupported("decoding of prepared transactions") }
      let request = SlotRequest.create(name: a[0].string, plugin: a[1].string)
      return ListProducer(try session.access.use(request, &context))
    },
    systemFunction("pg_drop_replication_slot(name) void", .volatile) {
      a, session, context throws(EngineError) in
      _ = try session.access.use(.drop(name: a[0].string), &context)
      return .text("")
    },
    systemSetFunction(
      "pg_replication_slot_advance(slot_name:name, upto_lsn:pg_lsn) setof record",
      outputs: [.init(name: "slot_name", type: .name), .init(name: "end_lsn", type: .lsn)],
      .volatile
    ) { a, session, context throws(EngineError) in
      let lsn = UInt64(bitPattern: a[1].integer)
      if lsn == 0 { throw .sql(.invalidParameterValue, "invalid target WAL LSN") }
      return ListProducer(
        try session.access.use(.advance(name: a[0].string, to: lsn), &context))
    },
  ]

  /// The get and peek functions, each with and without output plugin options.
  private static let changes = ["get", "peek"].flatMap { verb in
    ["", ", variadic options:text[]"].map { options in
      systemSetFunction(
        "pg_logical_slot_\(verb)_changes("
          + "slot_name:name, upto_lsn:pg_lsn, upto_nchanges:int4\(options)) setof record",
        outputs: [
          .init(name: "lsn", type: .lsn), .init(name: "xid", type: .xid),
          .init(name: "data", type: .text),
        ], strict: false, .volatile
      ) { a, session, context throws(EngineError) in
        let request = try request(a, isConsuming: verb == "get")
        return ListProducer(try session.access.use(request, &context))
      }
    }
  }

  private static func request(_ a: [SQLValue], isConsuming: Bool) throws(EngineError) -> SlotRequest
  {
    guard !a[0].isNull else { throw .sql(.nullValueNotAllowed, "slot name must not be null") }
    var options: [String] = []
    if a.count > 3 {
      guard !a[3].isNull else { throw .sql(.nullValueNotAllowed, "options array must not be null") }
      for option in a[3].array.elements {
        if option.isNull { throw .sql(.nullValueNotAllowed, "array must not contain nulls") }
        options.append(option.string)
      }
    }
    return .changes(
      name: a[0].string, before: a[1].isNull ? nil : UInt64(bitPattern: a[1].integer),
      countMax: a[2].isNull || a[2].integer <= 0 ? nil : Int(a[2].integer), options: options,
      isConsuming: isConsuming)
  }

  private static let difference = function("pg_wal_lsn_diff(pg_lsn, pg_lsn) numeric") {
    a, _ throws(EngineError) in try SystemOperators.lsnDistance(a)
  }
}
