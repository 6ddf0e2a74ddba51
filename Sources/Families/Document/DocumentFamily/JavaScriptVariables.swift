import EngineAPI
import JavaScript
import Workbench

/// Finds script variables in JavaScript, where a colon also follows a key, `case` or `?`.
enum JavaScriptVariables {
  static func sites(in text: [UInt8]) -> [VariableSite] {
    var tokens: [Range<Int>] = []
    var operators: Set<Int> = []
    text.withUnsafeBufferPointer { bytes in
      var lexer = ScriptLexer(bytes)
      // The bracket depth of each `?` and `case` whose colon has not been seen yet.
      var depths: [Int] = []
      while true {
        let followsOperand = !lexer.needsOperand
        let token = lexer.next()
        if token.kind == .end { return }
        let (word, depth) = (text[token.range], lexer.brackets.count)
        if word.elementsEqual("?".utf8) || word.elementsEqual("case".utf8) {
          depths.append(depth)
        } else if word.elementsEqual(":".utf8), followsOperand, depths.last == depth {
          depths.removeLast()
          operators.insert(tokens.count)
        }
        tokens.append(token.range)
      }
    }
    return VariableSite.colons(among: tokens, in: text).filter { !operators.contains($0) }
      .map { VariableSite(tokens[$0].lowerBound, .json) }
  }
}
