import EngineAPI
import SQLSyntax

/// Functions and operators for inet and cidr.
///
/// **Source:** PostgreSQL 15, manual, "Network Address Functions and Operators".
enum NetworkFunctions {
  private static func address(_ value: SQLValue) -> NetworkAddress {
    NetworkAddress(stored: value.bytes)
  }

  private static func stored(_ bytes: [UInt8], _ bitCount: Int) -> SQLValue {
    .text(NetworkAddress(address: bytes, bitCount: bitCount).stored)
  }

  static let functions: [FunctionDefinition] = [
    function("host(inet) text") { a, _ in .text(address(a[0]).host) },
    function("text(inet) text") { a, _ in
      let found = address(a[0])
      return .text("\(found.host)/\(found.bitCount)")
    },
    function("family(inet) int4") { a, _ in .int(address(a[0]).isVersion6 ? 6 : 4) },
    function("masklen(inet) int4") { a, _ in .int(address(a[0]).bitCount) },
    function("network(inet) cidr") { a, _ in
      stored(address(a[0]).network, address(a[0]).bitCount)
    },
    function("broadcast(inet) inet") { a, _ in
      stored(address(a[0]).masked(hostBits: 0xFF), address(a[0]).bitCount)
    },
    function("netmask(inet) inet") { a, _ in
      var mask = address(a[0])
      mask.address = mask.address.map { _ in 0xFF }
      return stored(mask.network, mask.address.count * 8)
    },
    function("set_masklen(inet, int4) inet") { a, _ throws(EngineError) in
      let found = address(a[0])
      guard (0...found.address.count * 8).contains(a[1].position) else {
        throw .invalidParameter("invalid mask length: \(a[1].integer)")
      }
      return stored(found.address, a[1].position)
    },
    function("inet_same_family(inet, inet) bool") { a, _ in
      .bool(address(a[0]).isVersion6 == address(a[1]).isVersion6)
    },
  ]

  static let operators: [OperatorDefinition] = [
    operation("inet << inet = bool") { a, _ in
      .bool(
        address(a[1]).contains(address(a[0])) && address(a[0]).bitCount > address(a[1]).bitCount)
    },
    operation("inet <<= inet = bool") { a, _ in .bool(address(a[1]).contains(address(a[0]))) },
    operation("inet >> inet = bool") { a, _ in
      .bool(
        address(a[0]).contains(address(a[1])) && address(a[1]).bitCount > address(a[0]).bitCount)
    },
    operation("inet >>= inet = bool") { a, _ in .bool(address(a[0]).contains(address(a[1]))) },
    operation("inet && inet = bool") { a, _ in
      .bool(address(a[0]).contains(address(a[1])) || address(a[1]).contains(address(a[0])))
    },
    operation("inet + int8 = inet") { a, _ throws(EngineError) in
      try advanced(address(a[0]), by: a[1].integer)
    },
    operation("inet - int8 = inet") { a, _ throws(EngineError) in
      try advanced(address(a[0]), by: 0 &- a[1].integer)
    },
  ]

  private static func advanced(_ address: NetworkAddress, by distance: Int64) throws(EngineError)
    -> SQLValue
  {
    var rest = Int128(distance)
    var bytes = address.address
    for index in bytes.indices.reversed() {
      let sum = Int128(bytes[index]) + rest
      bytes[index] = UInt8(truncatingIfNeeded: sum)
      rest = sum >> 8
    }
    guard rest == 0 else { throw .sql(.numericValueOutOfRange, "result is out of range") }
    return stored(bytes, address.bitCount)
  }
}

/// Functions and operators for points, boxes, and circles.
///
/// **Source:** PostgreSQL 15, manual, "Geometric Functions and Operators". Differs: most are not
/// implemented.
enum GeometricFunctions {
  private static func numbers(_ value: SQLValue) -> [Double] {
    GeometricText.numbers(in: value.bytes)
  }

  private static func distance(_ a: SQLValue, _ b: SQLValue) -> Double {
    let (p, q) = (numbers(a), numbers(b))
    guard p.count >= 2, q.count >= 2 else { return .nan }
    return ((p[0] - q[0]) * (p[0] - q[0]) + (p[1] - q[1]) * (p[1] - q[1])).squareRoot()
  }

  private static func isInside(_ point: [Double], box: [Double]) -> Bool {
    point.count == 2 && box.count == 4 && point[0] <= box[0] && point[0] >= box[2]
      && point[1] <= box[1] && point[1] >= box[3]
  }

  static let functions: [FunctionDefinition] = [
    function("point(float8, float8) point") { a, _ in
      .text(GeometricText.point(a[0].double, a[1].double))
    },
    function("box(point, point) box") { a, _ throws(EngineError) in
      .text(try GeometricText.parse(a[0].bytes + [44] + a[1].bytes, as: .box))
    },
    function("circle(point, float8) circle") { a, _ throws(EngineError) in
      let radius = Array(GeometricText.printed(a[1].double).utf8)
      return .text(try GeometricText.parse(a[0].bytes + [44] + radius, as: .circle))
    },
    function("center(box) point") { a, _ in
      let n = numbers(a[0])
      return n.count == 4 ? .text(GeometricText.point((n[0] + n[2]) / 2, (n[1] + n[3]) / 2)) : .null
    },
    function("area(box) float8") { a, _ in
      let n = numbers(a[0])
      return n.count == 4 ? .double((n[0] - n[2]) * (n[1] - n[3])) : .null
    },
    function("radius(circle) float8") { a, _ in .double(numbers(a[0]).last ?? 0) },
  ]

  static let operators: [OperatorDefinition] = [
    operation("point <-> point = float8") { a, _ in .double(distance(a[0], a[1])) },
    operation("point ~= point = bool") { a, _ in .bool(numbers(a[0]) == numbers(a[1])) },
    operation("point <@ box = bool") { a, _ in
      .bool(isInside(numbers(a[0]), box: numbers(a[1])))
    },
    operation("box @> point = bool") { a, _ in
      .bool(isInside(numbers(a[1]), box: numbers(a[0])))
    },
    operation("point <@ circle = bool") { a, _ in
      .bool(distance(a[0], a[1]) <= numbers(a[1]).last ?? 0)
    },
    operation("circle @> point = bool") { a, _ in
      .bool(distance(a[0], a[1]) <= numbers(a[0]).last ?? 0)
    },
  ]
}
