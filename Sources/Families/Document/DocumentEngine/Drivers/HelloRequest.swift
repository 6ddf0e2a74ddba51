import EngineAPI

/// The options of `hello` and `isMaster`, with which drivers connect and monitor a server.
///
/// **Source:** MongoDB specifications, "Handshake" and "Server Monitoring".
package struct HelloRequest {
  /// Whether the driver sent `helloOk`, offering to use `hello` instead of `isMaster`.
  package private(set) var offersHello = false
  /// The name of the application, or else of its driver.
  package private(set) var clientName: String?
  /// For an awaitable `hello`: the topology version that the monitor has, and how long to wait for
  /// a change.
  package private(set) var wait: (version: BSONDocument, limitMilliseconds: Int)?

  package init(_ command: BSONDocument) throws(EngineError) {
    try Options.read(command, of: command.firstName ?? "hello") { (options) throws(EngineError) in
      offersHello = try options.flag("helloOk") ?? false
      clientName = try options.document("client").flatMap(Self.clientName)
      // The reply names no compressor, so the driver uses none.
      _ = try options.strings("compression")
      let limit = try options.integer("maxAwaitTimeMS", atLeast: 0)
      switch (try options.nested("topologyVersion", Self.version), limit) {
      case (let version?, let limit?): wait = (version, limit)
      case (nil, nil): break
      default:
        throw .server(31368, "'topologyVersion' and 'maxAwaitTimeMS' must be given together")
      }
      // MongoDB accepts any other field, so that newer drivers can add some.
      _ = options.remainder()
    }
  }

  private static func version(_ options: Options) throws(EngineError) -> BSONDocument {
    var version = BSONDocument()
    for (name, type) in [("processId", BSONType.objectID), ("counter", .int64)] {
      let value = try options.typed(name, expected: type.name) { $0.type == type ? $0 : nil }
      version.append(name, value ?? options.missing(name, nil, placeholder: .null))
    }
    return version
  }

  private static func clientName(in client: BSONDocument) -> String? {
    if let name = client["application"]?.document?["name"]?.text { return name }
    let driver = client["driver"]?.document
    return driver?["name"]?.text.map { "\($0) \(driver?["version"]?.text ?? "")" }
  }
}
