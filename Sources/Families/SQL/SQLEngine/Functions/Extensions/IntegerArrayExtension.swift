import EngineAPI
import SQLSyntax

/// intarray: set operations on integer arrays.
///
/// **Source:** PostgreSQL 15, manual, "intarray". Differs: query_int is not implemented.
enum IntegerArrayExtension {
  static let bundle = BundledExtension(
    name: "intarray", version: "1.5",
    comment: "functions, operators, and index support for 1-D arrays of integers",
    functions: functions, operators: operators)

  private static func numbers(_ value: SQLValue) throws(EngineError) -> [Int64] {
    try value.array.elements.map { (element) throws(EngineError) in
      guard case .int(let number) = element else {
        throw .sql(.nullValueNotAllowed, "array must not contain nulls")
      }
      return number
    }
  }

  private static func array(_ numbers: [Int64]) -> SQLValue {
    .array(SQLArray(numbers.map { .int($0) }, of: .int4))
  }

  private static func unique(_ sorted: [Int64]) -> [Int64] {
    var result: [Int64] = []
    for number in sorted where result.last != number { result.append(number) }
    return result
  }

  private static let functions: [FunctionDefinition] = [
    function("icount(int4[]) int4") { a, _ in .int(a[0].array.elements.count) },
    function("sort(int4[]) int4[]") { a, _ throws(EngineError) in
      array(try numbers(a[0]).sorted())
    },
    function("sort_asc(int4[]) int4[]") { a, _ throws(EngineError) in
      array(try numbers(a[0]).sorted())
    },
    function("sort_desc(int4[]) int4[]") { a, _ throws(EngineError) in
      array(try numbers(a[0]).sorted(by: >))
    },
    function("uniq(int4[]) int4[]") { a, _ throws(EngineError) in array(unique(try numbers(a[0])))
    },
    function("idx(int4[], int4) int4") { a, _ throws(EngineError) in
      .int((try numbers(a[0]).firstIndex(of: a[1].integer) ?? -1) + 1)
    },
  ]

  private static let operators: [OperatorDefinition] = [
    operation("int4[] & int4[] = int4[]") { a, _ throws(EngineError) in
      let right = Set(try numbers(a[1]))
      return array(unique(try numbers(a[0]).filter(right.contains).sorted()))
    },
    operation("int4[] | int4[] = int4[]") { a, _ throws(EngineError) in
      array(unique((try numbers(a[0]) + (try numbers(a[1]))).sorted()))
    },
    operation("int4[] - int4[] = int4[]") { a, _ throws(EngineError) in
      let right = Set(try numbers(a[1]))
      return array(unique(try numbers(a[0]).filter { !right.contains($0) }.sorted()))
    },
  ]
}
