import EngineAPI

/// The fields that drivers add to every command.
///
/// **Source:** MongoDB specifications, "Driver Sessions" and "Server Selection".
extension Options {
  /// Checks `lsid`, `$readPreference` and `$clusterTime`.
  func readSessionFields() throws(EngineError) {
    if withField("lsid", Self.isPlainSession) == false {
      _ = try nested("lsid") { (session) throws(EngineError) in try session.sessionID() }
    }
    if isFullyRead { return }
    _ = try value("$readPreference").map(ReadPreference.init(reading:))
    _ = try nested("$clusterTime") { (time) throws(EngineError) in
      _ = try time.timestamp("clusterTime") ?? time.missing("clusterTime", 4, placeholder: nil)
      try time.ignoreHint("signature", .document)
    }
  }

  /// Whether a value is `{id: UUID(…)}`, as nearly all commands have it.
  private static func isPlainSession(_ view: BSONView) -> Bool {
    guard view.type == .document, view.elementCount == 1, let id = view.field("id") else {
      return false
    }
    return id.type == .binary && id.bytes[4] == 4
  }

  /// Reads `{id: UUID(…)}`.
  func sessionID() throws(EngineError) -> [UInt8] {
    let id: [UInt8]? = try typed("id", expected: "UUID") {
      if case .binary(let bytes, 4) = $0 { bytes } else { nil }
    }
    if !isFullyRead {
      try ignoreHint("uid", .any)
      for name in ["txnUUID", "txnNumber"] { try refuse(name) }
    }
    return id ?? missing("id", nil, placeholder: [])
  }
}
