import Digests
import EngineAPI

/// The hash of a value in a hashed index: the first half of an MD5 digest.
///
/// **Source:** MongoDB 7.0, db/hasher.cpp.
enum ValueHash {
  static func hash(_ value: BSONValue) -> Int64 {
    let document: BSONDocument = ["": value]
    return document.withView { hash(BSONView(value.type, $0.start + 6)) }
  }

  /// - Parameter view: nil for a field that is missing, which counts as null.
  static func hash(_ view: BSONView?) -> Int64 {
    guard let view else { return hash(.null) }
    // The hash input starts with a 4-byte seed of 0.
    var message: [UInt8] = [0, 0, 0, 0]
    append(view, to: &message)
    return Digest.md5.hash(message)[0..<8].reversed().reduce(0) { $0 << 8 | Int64($1) }
  }

  /// MongoDB's canonical type number, which is part of the hash input.
  private static func canonicalType(of type: BSONType) -> Int32 {
    switch type.order {
    case 10: -1
    case 15: 0
    case 20: 5
    case 30: 10
    case 60: 15
    case 70: 20
    case 80: 25
    case 90: 30
    case 100: 35
    case 110: 40
    case 120: 45
    case 130: 47
    case 140: 50
    case 150: 55
    case 160: 60
    case 170: 65
    default: 127
    }
  }

  private static func append(
    _ view: BSONView, name: UnsafeRawBufferPointer? = nil, to message: inout [UInt8]
  ) {
    message.append(littleEndian: canonicalType(of: view.type))
    if let name {
      message.append(contentsOf: name)
      message.append(0)
    }
    if view.type.isNumber { return message.append(littleEndian: truncated(view.number)) }
    guard view.type == .document || view.type == .array else {
      return message.append(contentsOf: view.bytes)
    }
    var elements = view.elements
    while let element = elements.next() {
      append(element.view, name: element.nameBytes, to: &message)
    }
    message.append(littleEndian: Int32(0))
  }

  /// Truncates a number to a 64-bit integer. NaN becomes 0, and out-of-range values are clamped.
  private static func truncated(_ number: BSONNumber) -> Int64 {
    let double = number.double
    if double.isNaN { return 0 }
    if double >= 9.2233720368547758e18 { return .max }
    if double <= -9.2233720368547758e18 { return .min }
    switch number {
    case .int32(let value): return Int64(value)
    case .int64(let value): return value
    case .double(let value): return Int64(value)
    case .decimal(let value): return value.bigDecimal?.truncated(toScale: 0).int64 ?? 0
    }
  }
}
