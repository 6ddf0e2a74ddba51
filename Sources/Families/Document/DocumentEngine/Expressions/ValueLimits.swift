import EngineAPI

/// Bounds on the values that expressions, stages and updates build.
///
/// Arrays share their elements, so a value can be far larger encoded than in memory: 100 rounds of
/// `[$$value, $$value]` take a few kilobytes and have 2^100 leaves. Sizes here are encoded sizes.
/// Since every value is admitted where it is built, code that compares, encodes or frees a value
/// may recurse, and takes bounded time.
enum ValueLimits {
  /// MongoDB's limit for the intermediate results of an operator is 100 MiB.
  static let sizeBytesMax = 128 << 20
  static let depthMax = BSONChecker.depthMax
  /// The size charged for an array element, excluding its string or nested values.
  static let elementSizeBytes = 16
  /// The minimum size of one nesting level: type, empty name, length prefix and terminator.
  private static let levelSizeBytesMin = 7

  static func check(sizeBytes: Int) throws(EngineError) {
    guard sizeBytes > sizeBytesMax else { return }
    throw .server(
      .exceededMemoryLimit,
      "a value would take more than \(sizeBytesMax >> 20) MiB, which is the limit for one value")
  }

  static var tooDeep: EngineError {
    .server(.overflow, "document exceeds maximum nested object depth: \(depthMax)")
  }

  /// Adds the size of a value to a total. Stops as soon as a limit is exceeded.
  /// - Parameter levels: how deeply the value may be nested.
  static func measure(_ value: BSONValue, levels: Int = depthMax, adding total: inout Int)
    throws(EngineError)
  {
    switch value {
    case .array(let elements):
      guard levels > 0 else { throw tooDeep }
      total += elements.count * elementSizeBytes
      for element in elements {
        switch element {
        case .int32, .int64, .double, .bool, .null, .date: continue
        default: try measure(element, levels: levels - 1, adding: &total)
        }
      }
    case .document(let document):
      total += document.sizeBytes
      if document.sizeBytes >= levels * levelSizeBytesMin,
        document.withView({ isDeeper($0, than: levels) })
      {
        throw tooDeep
      }
    default: total += value.shallowSizeBytes
    }
    try check(sizeBytes: total)
  }

  /// Whether a value is nested deeper than `levels`. Skips values too small to be that deep.
  static func isDeeper(_ view: BSONView, than levels: Int) -> Bool {
    guard levels > 0 else { return true }
    guard view.sizeBytes >= levels * levelSizeBytesMin else { return false }
    var elements = view.elements
    while let element = elements.next() {
      guard element.view.type == .document || element.view.type == .array else { continue }
      if isDeeper(element.view, than: levels - 1) { return true }
    }
    return false
  }
}

extension BSONValue {
  /// The memory used by the value, excluding an array's nested values.
  @inline(__always)
  var shallowSizeBytes: Int {
    switch self {
    case .string(let text), .symbol(let text), .javascript(let text): text.utf8.count
    case .array(let elements): elements.count * MemoryLayout<BSONValue>.stride
    case .document(let document): document.sizeBytes
    case .binary(let bytes, _): bytes.count
    case .regex(let pattern, _): pattern.utf8.count
    case .javascriptWithScope(let code, let scope): code.utf8.count + scope.sizeBytes
    default: 0
    }
  }
}

extension CommandContext {
  /// Checks a newly built value against the limits, and counts it against the budget.
  @inline(__always)
  func admit(_ value: BSONValue?) throws(EngineError) {
    var sizeBytes = 0
    if let value { try ValueLimits.measure(value, adding: &sizeBytes) }
    try spend(bytes: sizeBytes)
  }

  /// Checks and charges values that are about to be encoded together.
  func admit(all values: [BSONValue?]) throws(EngineError) {
    var sizeBytes = 0
    for case let value? in values { try ValueLimits.measure(value, adding: &sizeBytes) }
    try spend(bytes: sizeBytes)
  }

  /// Checks that a value of the given size is allowed before it is built.
  func reserve(bytes: Int) throws(EngineError) {
    try ValueLimits.check(sizeBytes: bytes)
    try spend(bytes: bytes)
  }
}

/// A stage that checks each document built by the previous stage against the limits and the budget.
final class AdmittingStage: Stage {
  private let context: CommandContext
  private let next: any Stage

  init(_ context: CommandContext, _ next: any Stage) {
    self.context = context
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    let view = BSONView(.document, document)
    try context.reserve(bytes: view.sizeBytes)
    if ValueLimits.isDeeper(view, than: ValueLimits.depthMax) { throw ValueLimits.tooDeep }
    return try next.take(document, metadata)
  }

  func finish() throws(EngineError) { try next.finish() }
}
