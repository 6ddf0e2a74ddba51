/// What COLLATE and its consequences are bound to. The names can't be typed by mistake.
enum CollationFunctions {
  /// Marks a text whose order is the root collation's.
  static let mark = "collate root"
  /// What the order compares.
  static let key = "order root"
  /// Functions whose answer depends on the collation, with what stands for them.
  static let counterparts = ["lower", "upper", "initcap"]

  static let functions: [FunctionDefinition] = [
    function("\(mark)(text) text") { a, _ in a[0] },
    function("\(key)(text) bytea") { a, _ in .text(RootCollation.key(of: a[0].bytes)) },
    function("lower root(text) text") { a, _ in
      .text(Array(String(decoding: a[0].bytes, as: UTF8.self).lowercased().utf8))
    },
    function("upper root(text) text") { a, _ in
      .text(Array(String(decoding: a[0].bytes, as: UTF8.self).uppercased().utf8))
    },
    function("initcap root(text) text") { a, _ in
      var isInWord = false
      var result = ""
      for character in String(decoding: a[0].bytes, as: UTF8.self) {
        result += isInWord ? character.lowercased() : character.uppercased()
        isInWord = character.isLetter || character.isNumber
      }
      return .text(Array(result.utf8))
    },
  ]
}
