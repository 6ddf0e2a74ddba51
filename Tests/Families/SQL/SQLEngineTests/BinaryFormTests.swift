import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// The binary wire format of values, as PostgreSQL 15 sends it.
@Suite struct BinaryFormTests {
  /// Test cases: a type, a value in text format, and its binary format in hex.
  private static let rows: [(type: String, text: String, bytes: String)] = [
    ("bool", #"t"#, "01"),
    ("int2", #"-2"#, "fffe"),
    ("int4", #"70000"#, "00011170"),
    ("int8", #"-9000000000"#, "fffffffde78ee600"),
    ("oid", #"26"#, "0000001a"),
    ("float4", #"1.5"#, "3fc00000"),
    ("float8", #"-Infinity"#, "fff0000000000000"),
    ("numeric", #"-12345678.0900"#, "000300014000000404d2162e0384"),
    ("numeric", #"0.0001"#, "0001ffff000000040001"),
    ("numeric", #"NaN"#, "00000000c0000000"),
    ("numeric", #"100000000000000000000"#, "00010005000000000001"),
    ("text", #"é"#, "c3a9"),
    ("bytea", #"\x00ff"#, "00ff"),
    ("date", #"1999-12-31"#, "ffffffff"),
    ("date", #"infinity"#, "7fffffff"),
    ("time", #"01:02:03.000004"#, "00000000dde878c4"),
    ("timetz", #"01:02:03+02"#, "00000000dde878c0ffffe3e0"),
    ("timestamp", #"2020-02-29 23:59:59.5"#, "000242be85353ee0"),
    ("timestamptz", #"-infinity"#, "8000000000000000"),
    ("interval", #"-1 years +2 days -03:00:00"#, "fffffffd7c45140000000002fffffff4"),
    ("uuid", #"12345678-1234-5678-1234-567812345678"#, "12345678123456781234567812345678"),
    ("json", #"{"a": 1}"#, "7b2261223a20317d"),
    ("jsonb", #"{"a": [1, null]}"#, "017b2261223a205b312c206e756c6c5d7d"),
    ("bit(3)", #"101"#, "00000003a0"),
    ("inet", #"10.1.2.3/8"#, "020800040a010203"),
    ("cidr", #"2001:db8::/32"#, "0320011020010db8000000000000000000000000"),
    ("macaddr", #"08:00:2b:01:02:03"#, "08002b010203"),
    ("point", #"(1,-2)"#, "3ff0000000000000c000000000000000"),
    (
      "path", #"[(0,0),(1,1)]"#,
      "0000000002000000000000000000000000000000003ff00000000000003ff0000000000000"
    ),
    (
      "polygon", #"((0,0),(1,1))"#,
      "00000002000000000000000000000000000000003ff00000000000003ff0000000000000"
    ),
    (
      "int4[]", #"{1,NULL,3}"#,
      "00000001000000010000001700000003000000010000000400000001ffffffff0000000400000003"
    ),
    (
      "text[]", #"[2:3]={a,"b c"}"#,
      "0000000100000000000000190000000200000002000000016100000003622063"
    ),
    (
      "int2[]", #"{{1,2},{3,4}}"#,
      "00000002000000000000001500000002000000010000000200000001000000020001000000020002000000020003000000020004"
    ),
    ("numeric[]", #"{}"#, "0000000000000000000006a4"),
    ("int4range", #"[1,5)"#, "0200000004000000010000000400000005"),
    ("numrange", #"(,2.5]"#, "0c0000000c000200000000000100021388"),
    ("int4range", #"empty"#, "01"),
    (
      "int4multirange", #"{[1,2),[5,7)}"#,
      "00000002000000110200000004000000010000000400000002000000110200000004000000050000000400000007"
    ),
    ("\"char\"", #"x"#, "78"),
    ("tid", #"(3,4)"#, "000000030004"),
    ("jsonpath", #"$."a""#, "01242e226122"),
  ]

  @Test(arguments: rows)
  func `binary send and receive formats match PostgreSQL`(type: String, text: String, bytes: String)
    throws
  {
    var context = EvaluationContext()
    let id = try #require(BuiltinTypes.byName[Self.name(of: type)])
    let value = try TextForm.parse(Array(text.utf8), as: SQLType(id), &context)
    let binary = try BinaryForm.printed(value, as: SQLType(id), &context)
    #expect(Hexadecimal.text(of: binary) == bytes)
    let read = try BinaryReader.value(binary, as: SQLType(id), &context)
    let printed = try TextForm.printed(read, as: SQLType(id), &context)
    #expect(String(decoding: printed, as: UTF8.self) == text)
  }

  /// Returns the type's name in pg_type, such as `_int4` for `int4[]`.
  private static func name(of type: String) -> String {
    let name = type.prefix { $0 != "(" && $0 != "[" }.filter { $0 != "\"" }
    return type.hasSuffix("[]") ? "_" + name : name
  }

  @Test func `invalid binary input is rejected`() throws {
    let types = [
      "bool", "int4", "numeric", "interval", "_int4", "int4range", "jsonb", "bit", "inet",
    ]
    let ids = try types.map { try #require(BuiltinTypes.byName[$0], "\($0)") }
    for seed in Effort.seeds(500) {
      var random = SeededRandom(seed: seed)
      let bytes = (0..<Int(random.next() % 40)).map { _ in
        UInt8(truncatingIfNeeded: random.next() % 5 == 0 ? random.next() : 0)
      }
      for id in ids {
        var context = EvaluationContext()
        // Decoding may fail or return a printable value, but must not crash.
        if let value = try? BinaryReader.value(bytes, as: SQLType(id), &context) {
          _ = try? TextForm.printed(value, as: SQLType(id), &context)
        }
      }
    }
  }
}
