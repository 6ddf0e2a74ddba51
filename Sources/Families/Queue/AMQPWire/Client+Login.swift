import EngineAPI
import QueueEngine
import Server
import Workbench

extension Client {
  /// Selects the dataset for a user name: `guest@test-17` logs in to the copy `test-17`, unless the
  /// broker has a user with that name and password.
  /// - Returns: the user name to pass to the broker.
  func selectData(forUser user: String, password: String) throws(EngineError) -> String {
    try useCopy(named: nil)
    let login = Login(user)
    guard let copy = login.copy else { return user }
    let lookup = try session(named: ".lookup")
    defer { close(lookup) }
    let result = try lookup.session.peek(words: LoginCheck.words(user: user, password: password))
    guard case .value(.boolean(false))? = result else { return user }
    try useCopy(named: copy)
    return login.user
  }
}
