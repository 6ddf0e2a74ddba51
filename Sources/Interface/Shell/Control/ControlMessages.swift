import EngineAPI

/// What `loupe control` sends to a server: one line of JSON.
///
///     {"commands":["sql \\stop n1"],"format":"json","family":"sql","keepGoing":true,"width":80}
///
/// Only `commands` is required. The Python package in `Packaging/python` sends these requests too.
public struct ControlRequest: Equatable, Sendable {
  static let sizeBytesMax = 16 << 20

  /// Each runs as the text of a `-c` does.
  public var commands: [String]
  public var format: String?
  public var family: String?
  public var keepsGoing = false
  /// Whether the server's addresses, as a line of JSON, follow the results.
  public var wantsAddresses = false
  /// The width of the terminal that shows the results; nil if they go to a file or a pipe.
  public var width: Int?

  public init(commands: [String]) { self.commands = commands }

  /// - Returns: nil if the line is not a request.
  init?(line: [UInt8]) {
    guard let json = try? JSON(parsing: line), case .array(let texts)? = json["commands"],
      texts.allSatisfy({ $0.stringValue != nil })
    else { return nil }
    commands = texts.compactMap(\.stringValue)
    (format, family) = (json["format"]?.stringValue, json["family"]?.stringValue)
    keepsGoing = json["keepGoing"] == .bool(true)
    wantsAddresses = json["addresses"] == .bool(true)
    if case .number(let text)? = json["width"] { width = Int(text).map { min(max($0, 20), 1000) } }
  }

  /// The request with its line end.
  public var bytes: [UInt8] {
    let json = JSON.object([
      .init("commands", .array(commands.map { .string($0) })),
      .init("format", format.map { .string($0) } ?? .null),
      .init("family", family.map { .string($0) } ?? .null),
      .init("keepGoing", .bool(keepsGoing)), .init("width", width.map { .int($0) } ?? .null),
      .init("addresses", .bool(wantsAddresses)),
    ])
    return Array((json.serialized() + "\n").utf8)
  }
}

/// A server's response to a ``ControlRequest``: a line with the exit status and two byte counts,
/// then the results, then the error messages.
public struct ControlResponse: Equatable, Sendable {
  public var status = ExitStatus.ok
  public var output: [UInt8] = []
  public var errors: [UInt8] = []

  init() {}

  /// - Returns: nil unless the bytes are one complete response.
  public init?(bytes: [UInt8]) {
    guard let end = bytes.firstIndex(of: 0x0A) else { return nil }
    let numbers = String(decoding: bytes[..<end], as: UTF8.self).split(separator: " ")
      .compactMap { Int32($0) }
    let body = bytes[(end + 1)...]
    guard numbers.count == 3, numbers.allSatisfy({ $0 >= 0 }),
      let status = ExitStatus(rawValue: numbers[0]), body.count == Int(numbers[1]) + Int(numbers[2])
    else { return nil }
    self.status = status
    (output, errors) = (Array(body.prefix(Int(numbers[1]))), Array(body.suffix(Int(numbers[2]))))
  }

  var bytes: [UInt8] {
    Array("\(status.rawValue) \(output.count) \(errors.count)\n".utf8) + output + errors
  }
}
