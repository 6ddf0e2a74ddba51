import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// Generates a random value of `type`, biased toward small numbers and shared prefixes.
private func value(of type: CQLType, _ random: inout SeededRandom) -> [UInt8] {
  func bytes(_ count: Int, _ random: inout SeededRandom) -> [UInt8] {
    (0..<count).map { _ in random.chance(1, in: 3) ? 0 : UInt8(random.below(256)) }
  }
  if random.chance(1, in: 20), type.fixedSizeBytes != nil { return [] }
  switch type {
  case .ascii, .text: return (0..<random.below(4)).map { _ in UInt8(random.below(3)) }
  case .blob: return bytes(random.below(4), &random)
  case .inet: return bytes(random.chance(1, in: 2) ? 4 : 16, &random)
  case .varint:
    return BigDecimal(twosComplement: bytes(1 + random.below(9), &random)[...])?.twosComplement
      ?? []
  case .decimal:
    let unscaled = BigDecimal(Int64(random.below(2001) - 1000))
    return unscaled.shifted(by: 4 - random.below(9)).bytes
  case .timeuuid:
    return UUIDValue.timeUUID(ticks: UInt64(random.below(3)), lower: random.next())
  case .uuid:
    return random.chance(1, in: 2)
      ? UUIDValue.timeUUID(ticks: random.next() >> 8, lower: random.next()) : bytes(16, &random)
  case .list(let element, _):
    return Composite.value(
      ofElements: (0..<random.below(3)).map { _ in value(of: element, &random) })
  case .set(let element, _):
    let elements = (0..<random.below(3)).map { _ in value(of: element, &random) }
    return Composite.value(ofElements: element.sortedUnique(elements))
  case .map(let key, let element, _):
    let entries = (0..<random.below(3)).map { _ in
      Composite.Entry(key: value(of: key, &random), value: value(of: element, &random))
    }
    return Composite.value(ofEntries: key.sortedByKey(entries))
  case .tuple(let types):
    return Composite.value(
      ofFields: types.map { random.chance(1, in: 4) ? nil : value(of: $0, &random) })
  case .boolean: return [UInt8(random.below(2))]
  default: return bytes(type.fixedSizeBytes ?? 0, &random)
  }
}

/// Whether `a` sorts before `b`, computed without the byte-comparable encoding. Nil if there is no
/// reference order.
private func model(_ type: CQLType, _ a: [UInt8], _ b: [UInt8]) -> Bool? {
  switch type {
  case .varint, .int, .smallint, .tinyint, .bigint, .timestamp:
    guard let x = BigDecimal(twosComplement: a[...]), let y = BigDecimal(twosComplement: b[...])
    else { return nil }
    return BigDecimal.compare(x, y) < 0
  case .double:
    guard let x = BigEndian.double(a), let y = BigEndian.double(b), !x.isNaN, !y.isNaN, x != y
    else { return nil }
    return x < y
  case .decimal:
    guard let x = BigDecimal(bytes: a)?.double, let y = BigDecimal(bytes: b)?.double, x != y else {
      return nil
    }
    return x < y
  case .timeuuid:
    return UUIDValue.ticks(a) == UUIDValue.ticks(b) ? nil : UUIDValue.ticks(a) < UUIDValue.ticks(b)
  case .text, .ascii, .blob, .date, .time: return a.lexicographicallyPrecedes(b)
  default: return nil
  }
}

private let orderedTypes: [CQLType] = [
  .ascii, .bigint, .blob, .boolean, .date, .decimal, .double, .float, .inet, .int, .smallint,
  .text, .time, .timestamp, .timeuuid, .tinyint, .uuid, .varint,
  .list(.int, isFrozen: true), .set(.text, isFrozen: true),
  .map(key: .varint, value: .blob, isFrozen: true), .tuple([.text, .int, .decimal]),
  .tuple([.list(.tuple([.blob]), isFrozen: true), .double]),
]

@Test func `Byte-comparable encoding preserves each type's order, ascending and descending`() {
  for seed in Effort.seeds(3) {
    var random = SeededRandom(seed: seed)
    for type in orderedTypes {
      let values = (0..<12).map { _ in value(of: type, &random) }
      for a in values {
        for b in values { check(type, a, b, seed: seed) }
      }
    }
  }
}

private func check(_ type: CQLType, _ a: [UInt8], _ b: [UInt8], seed: UInt64) {
  func fail(_ text: String) { Issue.record("seed \(seed): \(text)") }
  let order = type.compare(a, b)
  if order.signum() != -type.compare(b, a).signum() { fail("\(type) \(a) \(b)") }
  if !a.isEmpty, !b.isEmpty, let expected = model(type, a, b), a != b, (order < 0) != expected {
    fail("\(type.name): \(a) and \(b) are in the wrong order")
  }
  for isDescending in [false, true] {
    var (x, y): ([UInt8], [UInt8]) = ([], [])
    type.appendOrdered(a, isDescending: isDescending, to: &x)
    type.appendOrdered(b, isDescending: isDescending, to: &y)
    let encoded = x == y ? 0 : x.lexicographicallyPrecedes(y) ? -1 : 1
    if encoded != (isDescending ? -order : order).signum() {
      fail("\(type.name) \(isDescending): \(a) and \(b)")
    }
    if order != 0, x.starts(with: y) { fail("\(type.name): \(a) starts with \(b)") }
    var offset = 1
    let read = type.readOrdered(([9] + x + [7])[...], isDescending: isDescending, at: &offset)
    if read.map({ type.compare($0, a) }) != 0 || offset != x.count + 1 {
      fail("\(type.name): \(a) was read as \(String(describing: read))")
    }
  }
}

@Test func `Adding a field to a user type keeps the encoding of existing values`() {
  let before = CQLType.tuple([.int])
  let after = CQLType.tuple([.int, .text])
  let value = Composite.value(ofFields: [BigEndian.bytes(Int32(5))])
  var (old, new): ([UInt8], [UInt8]) = ([], [])
  before.appendOrdered(value, isDescending: false, to: &old)
  after.appendOrdered(value, isDescending: false, to: &new)
  #expect(old == new)
}

@Test func `Truncated or corrupted byte-comparable encodings never crash the decoder`() {
  var random = SeededRandom(seed: 3)
  for _ in 0..<Effort.times(2_000) {
    let type = orderedTypes[random.below(orderedTypes.count)]
    var bytes: [UInt8] = []
    type.appendOrdered(value(of: type, &random), isDescending: false, to: &bytes)
    if random.chance(1, in: 2) {
      bytes.removeLast(random.below(bytes.count))
    } else {
      bytes[random.below(bytes.count)] = UInt8(random.below(256))
    }
    var offset = 0
    _ = type.readOrdered(bytes[...], isDescending: random.chance(1, in: 2), at: &offset)
    _ = type.json(bytes)
    do throws(EngineError) { try type.validate(bytes) } catch { continue }
  }
}
