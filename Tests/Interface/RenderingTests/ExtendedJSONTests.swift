import EngineAPI
import Rendering
import TestKit
import Testing

@Suite struct ExtendedJSONTests {
  @Test func `a value round-trips through canonical JSON with its type`() {
    forAll(seeds: 300) { random in
      let value = Self.value(&random, depth: 3)
      let text = ExtendedJSON.canonical(value).serialized()
      let back = ExtendedJSON.value(of: try JSON(parsing: text))
      // Compare descriptions, because NaN is not equal to itself.
      let isSame = String(describing: back) == String(describing: value)
      return isSame ? nil : "\(text) came back as \(back)"
    }
  }

  private static func value(_ random: inout SeededRandom, depth: Int) -> Value {
    let bytes = (0..<12).map { _ in UInt8(random.below(256)) }
    switch random.below(depth > 0 ? 18 : 16) {
    case 0: return .null
    case 1: return .boolean(random.below(2) == 0)
    case 2: return .int32(Int32(truncatingIfNeeded: random.next()))
    case 3: return .int64(Int64(truncatingIfNeeded: random.next()))
    case 4:
      // JSON has one NaN, without a sign or a payload.
      let number = Double(bitPattern: random.next())
      return .double(number.isNaN ? .nan : number)
    case 5: return .double(Double(random.below(100)))
    case 6: return .decimal("1.50")
    case 7: return .text(Gen.oneOf(&random, ["", "a", "$numberInt", "\u{0}\"é"]))
    case 8: return .bytes(Array(bytes.prefix(random.below(12))), subtype: UInt8(random.below(6)))
    case 9: return .date(Int64(random.below(1 << 40)) - 1 << 39)
    case 10: return .objectID(bytes)
    case 11: return .special(.regularExpression(pattern: "a/b", options: "i"))
    case 12: return .special(.timestamp(seconds: 5, increment: UInt32(random.below(9))))
    case 13: return .special(.code("x => x"))
    case 14: return .special(.symbol("s"))
    case 15: return .special(Gen.oneOf(&random, [.minKey, .maxKey, .undefined]))
    case 16: return .array((0..<random.below(4)).map { _ in value(&random, depth: depth - 1) })
    default:
      return .document(
        (0..<random.below(4)).map { .init("f\($0)", value(&random, depth: depth - 1)) })
    }
  }
}
