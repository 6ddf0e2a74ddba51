import EngineAPI

/// `\why` after a failed statement: the error and its position.
struct FailureViewModel: ViewModel {
  private static let excerptLengthMax = 400

  var statement: String
  var code: String
  var message: String
  /// The part of the statement that the error points to.
  var errorText: String?
  var detail: String?
  var hint: String?
  var context: String?

  init(_ statement: [UInt8], _ error: EngineError, in session: any Session) {
    // The error can quote a password that is beyond the excerpt.
    let hasPassword = session.hasPassword(in: String(decoding: statement, as: UTF8.self))
    let error = hasPassword ? error.hidingStatement : error
    self.statement =
      hasPassword
      ? PasswordText.placeholder
      : Excerpt.line(of: statement[...], lengthMax: Self.excerptLengthMax)
    code = error.code
    message = error.message
    detail = error.detail
    hint = error.hint
    context = error.context
    if let span = error.span, span.start < span.end, span.end <= statement.count {
      errorText = Excerpt.line(
        of: statement[span.start..<span.end], lengthMax: Self.excerptLengthMax)
    }
  }

  func figure() -> Figure {
    var children = [FigureTree("failed with \(code)", role: .bad, children: [FigureTree(message)])]
    if let errorText { children.append(FigureTree("at \(errorText)")) }
    for part in [detail, context, hint] {
      if let part { children.append(FigureTree(part)) }
    }
    return .tree(FigureTree(statement, children: children))
  }
}
