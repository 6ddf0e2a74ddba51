import EngineAPI
import SQLSyntax

/// Arithmetic, functions and aggregates of ``Money``.
enum MoneyFunctions {
  static var functions: [FunctionDefinition] {
    [
      function("cashlarger(money, money) money") { a, _ in .int(max(a[0].integer, a[1].integer)) },
      function("cashsmaller(money, money) money") { a, _ in .int(min(a[0].integer, a[1].integer)) },
      function("cash_words(money) text") { a, _ in .text(words(forCents: a[0].integer)) },
      AggregateFunctions.aggregate("sum(money) money") { _ in Sum() },
    ]
  }

  static var operators: [OperatorDefinition] {
    var table = [
      operation("money + money = money") { a, _ throws(EngineError) in
        try checked(a[0].integer.addingReportingOverflow(a[1].integer))
      },
      operation("money - money = money") { a, _ throws(EngineError) in
        try checked(a[0].integer.subtractingReportingOverflow(a[1].integer))
      },
      operation("money / money = float8") { a, _ throws(EngineError) in
        guard a[1].integer != 0 else { throw divisionByZero }
        return .double(Double(a[0].integer) / Double(a[1].integer))
      },
    ]
    for type in ["int2", "int4", "int8", "float4", "float8"] {
      table += [
        operation("money * \(type) = money") { a, _ throws(EngineError) in
          try product(a[0].integer, a[1])
        },
        operation("\(type) * money = money") { a, _ throws(EngineError) in
          try product(a[1].integer, a[0])
        },
        operation("money / \(type) = money") { a, _ throws(EngineError) in
          try quotient(a[0].integer, a[1])
        },
      ]
    }
    return table
  }

  private static let divisionByZero = EngineError.sql(.divisionByZero, "division by zero")

  private static func checked(_ result: (partialValue: Int64, overflow: Bool)) throws(EngineError)
    -> SQLValue
  {
    guard !result.overflow else { throw Money.outOfRange }
    return .int(result.partialValue)
  }

  private static func rounded(_ cents: Double) throws(EngineError) -> SQLValue {
    guard let whole = Int64(exactly: cents.rounded(.toNearestOrEven)) else {
      throw Money.outOfRange
    }
    return .int(whole)
  }

  private static func product(_ cents: Int64, _ factor: SQLValue) throws(EngineError) -> SQLValue {
    if case .double(let number) = factor { return try rounded(Double(cents) * number) }
    return try checked(cents.multipliedReportingOverflow(by: factor.integer))
  }

  /// Division by an integer truncates, and division by a float rounds.
  private static func quotient(_ cents: Int64, _ divisor: SQLValue) throws(EngineError) -> SQLValue
  {
    if case .double(let number) = divisor {
      guard number != 0 else { throw divisionByZero }
      return try rounded(Double(cents) / number)
    }
    guard divisor.integer != 0 else { throw divisionByZero }
    return try checked(cents.dividedReportingOverflow(by: divisor.integer))
  }

  private struct Sum: AggregateState {
    private var total = SQLValue.null

    mutating func step(_ arguments: [SQLValue], _ context: inout EvaluationContext)
      throws(EngineError)
    {
      let before = total.isNull ? 0 : total.integer
      total = try MoneyFunctions.checked(before.addingReportingOverflow(arguments[0].integer))
    }

    func finish(_ context: inout EvaluationContext) -> SQLValue { total }
  }

  // Spells out an amount of money in English words.

  private static func words(forCents amount: Int64) -> String {
    let (dollars, cents) = amount.magnitude.quotientAndRemainder(dividingBy: 100)
    var text = amount < 0 ? "minus " : ""
    var unit: UInt64 = 1_000_000_000_000_000
    for name in [" quadrillion ", " trillion ", " billion ", " million ", " thousand ", ""] {
      let group = Int(dollars / unit % 1000)
      if group > 0 { text += words(for: group) + name }
      unit /= 1000
    }
    if dollars == 0 { text += "zero" }
    text += dollars == 1 ? " dollar and " : " dollars and "
    text += words(for: Int(cents)) + (cents == 1 ? " cent" : " cents")
    return text.prefix(1).uppercased() + text.dropFirst()
  }

  /// - Parameter number: a value below 1,000.
  private static func words(for number: Int) -> String {
    let small = [
      "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
      "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen",
      "nineteen",
    ]
    let tens = ["twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"]
    if number < 20 { return small[number] }
    if number < 100 {
      return tens[number / 10 - 2] + (number % 10 == 0 ? "" : " " + small[number % 10])
    }
    let rest = number % 100
    let hundreds = small[number / 100] + " hundred"
    return rest == 0 ? hundreds : hundreds + (rest < 20 ? " and " : " ") + words(for: rest)
  }
}
