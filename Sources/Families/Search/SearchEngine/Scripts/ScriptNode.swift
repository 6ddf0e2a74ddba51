/// An expression or a statement of a script.
indirect enum ScriptNode {
  case value(ScriptValue)
  case variable(String)
  case list([ScriptNode])
  case map([(ScriptNode, ScriptNode)])
  case member(ScriptNode, String, isSafe: Bool)
  case index(ScriptNode, ScriptNode)
  case call(ScriptNode?, String, [ScriptNode], isSafe: Bool)
  case unary(String, ScriptNode)
  case binary(String, ScriptNode, ScriptNode)
  /// `=~` and `==~`.
  case match(ScriptNode, Pattern)
  case isInstance(ScriptNode, String)
  case ternary(ScriptNode, ScriptNode, ScriptNode)
  /// An assignment, with its compound operator (empty for plain `=`) and the variable's numeric
  /// type.
  case assign(ScriptNode, String, ScriptNode, type: String?)
  /// A conversion that the parser has added.
  case cast(String, ScriptNode)
  /// A cast that the script has written, which only some values allow.
  case explicitCast(String, ScriptNode)
  /// A value that must fit the declared type of a variable without a cast.
  case typeCheck(String, ScriptNode)
  /// `i++` or `i--`, which evaluates to the old value.
  case postIncrement(ScriptNode, String, type: String?)
  case construct(String, ScriptNode?)
  /// `new int[3]`
  case array(count: ScriptNode, type: String)
  /// `new int[] {1, 2}`
  case arrayLiteral([ScriptNode], type: String)
  // Statements.
  case declare(String, ScriptNode?)
  case block([ScriptNode])
  case condition(ScriptNode, ScriptNode, ScriptNode?)
  case loop(start: ScriptNode?, condition: ScriptNode?, step: ScriptNode?, ScriptNode)
  /// `do … while`
  case doWhile(ScriptNode, condition: ScriptNode)
  case forEach(String, type: String?, ScriptNode, ScriptNode)
  case returnStatement(ScriptNode?)
  case loopExit(isWhole: Bool)
  case tryCatch(ScriptNode, [(type: String, name: String, body: ScriptNode)])
  case throwStatement(ScriptNode)
}

/// A function that a script declares, or a lambda.
struct ScriptFunction {
  /// The parameters, with the types that arguments are converted to.
  let parameters: [(name: String, type: String?)]
  let body: ScriptNode
  var resultType: String?
}

/// An object of a script that contains no list or map.
indirect enum ScriptObject {
  /// A lambda. It uses the variables of its caller, which works because Painless cannot return one.
  case lambda(ScriptFunction)
  /// `String::length`, `this::twice`
  case reference(type: String, name: String)
  /// Compares by keys in turn. Without a function, the key is the value itself.
  case comparator([(key: ScriptObject?, isDescending: Bool)])
  /// `Collectors.toList()`, with the arguments of `joining`, or the function of `groupingBy`.
  case collector(String, [String], [ScriptObject])
  case pattern(String, flags: String)
  case matcher(ScriptMatcher)
  case exception(type: String, message: String?)
  case time(ScriptTime)
  case duration(milliseconds: Int64)
  case point(latitude: Double, longitude: Double)
}
