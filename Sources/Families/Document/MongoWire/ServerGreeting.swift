import Core

/// The answer to `hello`: a replica set of one node, at the address where the client has found it.
///
/// Drivers want a replica set for transactions, change streams and writes that may be sent again.
/// They go on to the addresses that this names, so it names the one that has just worked.
///
/// **Source:** MongoDB specifications, "Server Discovery And Monitoring".
struct ServerGreeting {
  static let commands: Set<String> = ["hello", "isMaster", "ismaster"]

  /// It has changed since when this differs: never, while the process lives.
  private static let version: Value = [
    "processId": .objectID(Array("loupe-doc-01".utf8)), "counter": .int64(0),
  ]

  var address: String
  var connectionNumber: Int
  var nowMilliseconds: Int64

  /// - Parameters:
  ///   - command: the name that was asked for decides what the first field is called.
  ///   - knowsHello: the driver has asked whether it may say `hello` from now on.
  func answer(to command: String, knowsHello: Bool) -> Value {
    let time = Value.special(
      .timestamp(seconds: UInt32(truncatingIfNeeded: nowMilliseconds / 1000), increment: 1))
    let moment: Value = ["ts": time, "t": .int64(1)]
    let date = Value.date(nowMilliseconds)
    var fields: [(String, Value)] = knowsHello ? [("helloOk", true)] : []
    fields += [
      ("topologyVersion", Self.version), ("hosts", [.text(address)]), ("setName", "rs0"),
      ("setVersion", 1), (command == "hello" ? "isWritablePrimary" : "ismaster", true),
      ("secondary", false), ("primary", .text(address)), ("me", .text(address)),
      (
        "lastWrite",
        [
          "opTime": moment, "lastWriteDate": date, "majorityOpTime": moment,
          "majorityWriteDate": date,
        ]
      ), ("maxBsonObjectSize", .int32(16 << 20)),
      ("maxMessageSizeBytes", .int32(Int32(DriverRequest.sizeBytesMax))),
      ("maxWriteBatchSize", 100_000), ("localTime", date), ("logicalSessionTimeoutMinutes", 30),
      ("connectionId", .int32(Int32(truncatingIfNeeded: connectionNumber))), ("minWireVersion", 0),
      // That of MongoDB 7.0.
      ("maxWireVersion", 21), ("readOnly", false), ("ok", 1.0),
    ]
    return .document(fields.map { Value.Field($0.0, $0.1) })
  }

  /// How long a driver wants to wait for news; nil if it wants to know at once.
  static func patienceMilliseconds(of command: BSONFields) -> Int64? {
    guard let known = command["topologyVersion"], Array(known.value) == version.bson else {
      return nil
    }
    return command["maxAwaitTimeMS"]?.integer.map { min(max(0, $0), 3_600_000) }
  }

  /// What a program says it is: its own name, or that of its driver.
  static func program(in command: BSONFields) -> String? {
    let client = command["client"]?.fields
    if let name = client?["application"]?.fields?["name"]?.text { return name }
    let driver = client?["driver"]?.fields
    return driver?["name"]?.text.map { "\($0) \(driver?["version"]?.text ?? "")" }
  }
}
