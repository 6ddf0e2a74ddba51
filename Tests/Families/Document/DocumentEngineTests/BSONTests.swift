import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

@Suite struct BSONTests {
  private func expect(_ holds: Bool, _ message: String) {
    #expect(holds, Comment(rawValue: message))
  }

  /// Generates values of all types, biased toward edge cases.
  private static func value(_ random: inout SeededRandom, depth: Int = 0) -> BSONValue {
    switch random.below(depth < 3 ? 19 : 16) {
    case 0: return .int32(Int32(random.below(5)) - 2)
    case 1: return .int64(Gen.oneOf(&random, [0, 1, -1, 1 << 53, 1 << 53 + 1, .max, .min]))
    case 2:
      return .double(
        Gen.oneOf(
          &random,
          [0, -0.0, 1, 1.5, 0.1, .nan, .infinity, -.infinity, 9.3e18, .leastNonzeroMagnitude]))
    case 3:
      let texts = [
        "0", "1", "1.50", "0.1", "-0.1", "NaN", "Infinity", "1E+30", "9223372036854775807",
        "1E-400",
        "9007199254740993", "-0",
      ]
      return .decimal128(Decimal128(Gen.oneOf(&random, texts)) ?? .zero)
    case 4, 5: return .string(Gen.oneOf(&random, ["", "a", "a\0", "a\0b", "ab", "é", "b"]))
    case 6: return .bool(random.chance(1, in: 2))
    case 7: return Gen.oneOf(&random, [.null, .undefined, .minKey, .maxKey])
    case 8: return .date(Int64(random.below(5)) - 2)
    case 9: return .objectID(ObjectID(high: UInt64(random.below(2)), low: UInt32(random.below(2))))
    case 10: return .binary([UInt8](repeating: 1, count: random.below(3)), subtype: 0)
    case 11: return .timestamp(BSONTimestamp(seconds: 1, increment: UInt32(random.below(2))))
    case 12: return .regex(pattern: Gen.oneOf(&random, ["a", "b"]), options: "i")
    case 13: return .javascript("f")
    case 14: return .symbol(Gen.oneOf(&random, ["a", "b"]))
    case 15: return .javascriptWithScope("f", scope: ["a": 1])
    case 16:
      return .array((0..<random.below(3)).map { _ in value(&random, depth: depth + 1) })
    default:
      let names = ["a", "b", "ab"]
      return .document(
        BSONDocument(
          (0..<random.below(3)).map { _ in
            (Gen.oneOf(&random, names), value(&random, depth: depth + 1))
          }))
    }
  }

  private static func key(_ value: BSONValue, isDescending: Bool) -> [UInt8] {
    var encoder = KeyEncoder()
    encoder.append(value)
    if isDescending {
      encoder.invert(from: 0)
      encoder.bytes.append(KeyEncoder.end)
    }
    return encoder.bytes
  }

  @Test func `encoded keys sort like their values`() {
    var random = SeededRandom(seed: 1)
    for _ in 0..<20_000 {
      let (a, b) = (Self.value(&random), Self.value(&random))
      let order = BSONOrder.compare(a, b)
      let (first, second): (BSONDocument, BSONDocument) = (["": a], ["": b])
      let encoded = first.withView { first in second.withView { BSONOrder.compare(first, $0) } }
      let (up, down) = (
        (Self.key(a, isDescending: false), Self.key(b, isDescending: false)),
        (Self.key(a, isDescending: true), Self.key(b, isDescending: true))
      )
      let keys = up.0.lexicographicallyPrecedes(up.1) ? -1 : up.0 == up.1 ? 0 : 1
      let turned = down.0.lexicographicallyPrecedes(down.1) ? -1 : down.0 == down.1 ? 0 : 1
      if order.signum() != encoded.signum() || order.signum() != keys
        || order.signum() != -turned
      {
        expect(false, "\(a) and \(b): \(order), encoded \(encoded), keys \(keys), \(turned)")
        return
      }
    }
  }

  @Test func `Extended JSON round-trips`() throws {
    var random = SeededRandom(seed: 2)
    for _ in 0..<5_000 {
      let document: BSONDocument = ["v": Self.value(&random)]
      _ = try BSONDocument(checking: document.bytes)
      let text = ExtendedJSONWriter.text(of: document, .canonical)
      let read = try ExtendedJSONReader.value(text)
      if read != .document(document) {
        expect(false, "\(text) became \(ExtendedJSONWriter.text(of: read, .canonical))")
        return
      }
    }
  }

  @Test func `decimals are formatted according to the specification`() {
    let rows: [(String, String)] = [
      ("1.50", "1.50"), ("1E+3", "1E+3"), ("1000", "1000"), ("0.001", "0.001"), ("1e-7", "1E-7"),
      ("-0", "-0"),
      ("12345678901234567890123456789012345", "1.234567890123456789012345678901234E+34"),
      ("1E6112", "1.0E+6112"), ("1E6145", "Infinity"), ("1E-6177", "0E-6176"), ("0E+5", "0E+5"),
    ]
    for (text, due) in rows {
      let found = Decimal128(text)?.text
      expect(found == due, "\(text): \(found ?? "nil"), not \(due)")
    }
    expect(Decimal128(1.1).text == "1.10000000000000", Decimal128(1.1).text)
    expect(Decimal128("0.1")?.double == 0.1, "0.1")
  }

  @Test func `document fields can be looked up and modified`() throws {
    var document: BSONDocument = ["a": 1, "b": ["c": [1, 2], "d": "x"]]
    document.append("e", nil ?? .null)
    expect(document["a"] == 1, "a")
    expect(document.value(at: "b.d") == "x", "b.d")
    expect(document.setting("a", 2).removing("b") == ["a": 2, "e": .null], "setting")
    expect(document.names == ["a", "b", "e"], "names")
    for legacy in [
      #"{"d":{"$date":"1970-01-01T00:00:01Z"},"n":{"$numberLong":"5"}}"#,
      #"{"d":{"$date":1000},"n":{"$numberLong":5}}"#,
    ] {
      expect(
        try ExtendedJSONReader.value(legacy) == ["d": .date(1000), "n": .int64(5)], legacy)
    }
  }
}
