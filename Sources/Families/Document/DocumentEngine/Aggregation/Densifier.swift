import DateTime
import EngineAPI

/// `$densify`: adds a document for each step in a range that is missing from a partition.
///
/// **Source:** MongoDB 7.0 manual, "$densify (aggregation)".
struct Densifier {
  private enum Bounds {
    case full, partition
    /// The upper bound is exclusive.
    case explicit(BSONValue, BSONValue)
  }

  /// MongoDB's limit on the number of documents that `$densify` generates.
  private static let generatedCountMax = 500_000

  private let field: FieldPath
  private let partition: [FieldPath]
  private let step: BSONValue
  private let unit: DateUnit?
  private let bounds: Bounds
  private let context: CommandContext

  init(_ options: Options, _ context: CommandContext) throws(EngineError) {
    self.context = context
    let name = try options.requiredString("field")
    let names = try options.strings("partitionByFields") ?? []
    let range = try context.readOptions(
      .document(try options.requiredDocument("range")), of: "$densify.range"
    ) { (range) throws(EngineError) in
      let step = try range.typed("step", expected: "number") { $0.isNumber ? $0 : nil }
      return (
        step: step ?? range.missing("step", nil, placeholder: .null),
        bounds: range.required("bounds"), unit: try range.string("unit")
      )
    }
    field = try FieldPath(name)
    partition = try names.map(FieldPath.init)
    step = range.step
    guard step.double ?? 0 > 0 else {
      throw .server(
        5_733_401, "The step parameter in a range statement must be a strictly positive number")
    }
    unit = try range.unit.map { (unit) throws(EngineError) in
      try DateUnit(.string(unit), "$densify")
    }
    if unit != nil, step.integer == nil {
      throw .server(6_586_400, "The step parameter must be a whole number when densifying dates")
    }
    bounds = try Self.bounds(range.bounds)
    if names.contains(where: { (name + ".").hasPrefix($0 + ".") || $0.hasPrefix(name + ".") }) {
      try context.refuseUnlessStored(
        .server(8_993_000, "'partitionByFields' contains the field that is being densified"))
    }
    if let error = boundsError { try context.refuseUnlessStored(error) }
  }

  private static func bounds(_ value: BSONValue) throws(EngineError) -> Bounds {
    if value == "full" { return .full }
    if value == "partition" { return .partition }
    if let pair = value.array, pair.count == 2 { return .explicit(pair[0], pair[1]) }
    throw .server(
      value.text != nil ? 5_946_802 : value.array != nil ? 5_733_403 : 5_733_404,
      "The bounds in a range statement must be 'full', 'partition' or an array of two values")
  }

  private var boundsError: EngineError? {
    if case .partition = bounds, partition.isEmpty {
      return .server(5_733_408, "The bounds 'partition' require 'partitionByFields'")
    }
    guard case .explicit(let low, let high) = bounds else { return nil }
    guard low.isNumber || low.type == .date, low.type.order == high.type.order,
      BSONOrder.compare(low, high) <= 0
    else {
      return .server(
        5_733_402, "A bounding array must be an ascending array of either two dates or two numbers")
    }
    if low.type == .date {
      return unit == nil ? .server(5_733_410, "A bounding array of dates must specify a unit") : nil
    }
    if unit != nil { return .server(5_733_409, "Numeric bounds may not have unit parameter") }
    guard low.type != high.type || low.type != step.type else { return nil }
    return .server(5_876_900, "Upper bound, lower bound, and step must all have the same type")
  }

  private func successor(_ value: BSONValue) throws(EngineError) -> BSONValue {
    guard let unit, case .date(let time) = value else {
      return try ExpressionLibrary.add(value, step) ?? .null
    }
    return .date(try unit.adding(step.integer ?? 1, to: time, .utc, "$densify"))
  }

  /// The value of the densified field; nil if it is null or missing.
  private func position(_ document: BSONDocument) throws(EngineError) -> BSONValue? {
    guard let value = document.withView({ field.value(in: $0.start) }), !value.isNull else {
      return nil
    }
    guard value.isNumber || value.type == .date else {
      throw .server(5_733_201, "Densify field type must be numeric or a date")
    }
    guard (value.type == .date) == (unit != nil) else {
      throw .server(6_053_600, "$densify needs a 'unit' for dates, and no 'unit' for numbers")
    }
    return value
  }

  private typealias Member = (position: BSONValue, document: BSONDocument)

  func run(_ documents: [BSONDocument], _ next: any Stage) throws(EngineError) {
    var groups: [(key: BSONDocument, members: [Member])] = []
    var table = KeyTable()
    var encoder = KeyEncoder(collation: context.collation)
    for document in documents {
      guard let position = try position(document) else {
        if try next.take(document) { continue } else { return }
      }
      var key = BSONDocument()
      for path in partition {
        guard let value = document.withView({ path.value(in: $0.start) }) else { continue }
        key = try Unwinding.set(path.text, value, in: key)
      }
      encoder.clear()
      encoder.append(.document(key))
      let (index, isNew) = encoder.bytes.withUnsafeBytes { table.insert($0) }
      if isNew { groups.append((key, [])) }
      groups[index].members.append((position, document))
    }
    if groups.isEmpty { groups = [([:], [])] }
    let positions = groups.flatMap { $0.members.map(\.position) }
    let full = (positions.min(by: Self.isLess), positions.max(by: Self.isLess))
    var madeCount = 0
    for (key, members) in groups {
      let sorted = members.sorted { Self.isLess($0.position, $1.position) }
      let range: (low: BSONValue?, high: BSONValue?) =
        switch bounds {
        case .full: full
        case .partition: (sorted.first?.position, sorted.last?.position)
        case .explicit(let low, let high): (low, high)
        }
      guard let low = range.low, let high = range.high else { continue }
      guard try fill(key, sorted, from: low, to: high, &madeCount, next) else { return }
    }
  }

  private static func isLess(_ a: BSONValue, _ b: BSONValue) -> Bool { BSONOrder.compare(a, b) < 0 }

  /// Emits one partition.
  /// - Returns: false if the next stage needs no more documents.
  private func fill(
    _ key: BSONDocument, _ members: [Member], from low: BSONValue, to high: BSONValue,
    _ madeCount: inout Int, _ next: any Stage
  ) throws(EngineError) -> Bool {
    let includesHigh = if case .explicit = bounds { false } else { true }
    var (wanted, members) = (low, members[...])
    while BSONOrder.compare(wanted, high) < (includesHigh ? 1 : 0) {
      var isPresent = false
      while let member = members.first, !Self.isLess(wanted, member.position) {
        isPresent = !Self.isLess(member.position, wanted)
        guard try next.take(members.removeFirst().document) else { return false }
      }
      if !isPresent {
        madeCount += 1
        guard try next.take(try Unwinding.set(field.text, wanted, in: key)) else { return false }
      }
      if !Self.isLess(wanted, high) { break }
      let further = try successor(wanted)
      // The step makes no progress from infinity, or from a number that is too large for it.
      guard madeCount <= Self.generatedCountMax, Self.isLess(wanted, further) else {
        throw .server(
          5_897_900,
          "Generated \(Self.generatedCountMax + 1) documents in $densify, which is over "
            + "the limit of"
            + " \(Self.generatedCountMax). Increase the 'internalQueryMaxAllowedDensifyDocs' "
            + "parameter"
            + " to allow more generated documents")
      }
      try context.spend()
      wanted = further
    }
    for member in members where try !next.take(member.document) { return false }
    return true
  }
}
