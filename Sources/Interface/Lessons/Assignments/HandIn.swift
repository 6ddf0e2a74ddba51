import EngineAPI
import Labs
import Shell
import Workbench

/// The statements or programs with which a student has answered an assignment or a lab.
///
///     assignment: library
///     seed: 17
///
///     exercise: 1
///     sql> SELECT title
///     ....> FROM books;
///
///     exercise: 2
///     | function request(node, id) {
struct HandIn: Equatable {
  var assignment: String
  var seed: UInt64
  /// The statements for each exercise number.
  var answers: [Int: [Input]] = [:]
  /// The lines of the program for each stage of a lab, by its exercise number.
  var programs: [Int: [String]] = [:]

  var submittedNumbers: Set<Int> { Set(answers.keys).union(programs.keys) }

  /// A stage without a program of its own is judged with that of the next stage that has one.
  func program(for number: Int) -> String? {
    programs.filter { $0.key >= number }.min { $0.key < $1.key }?.value.joined(separator: "\n")
  }

  func write(to path: String, in files: any FileStore) throws(EngineError) {
    let file = try files.replace(path)
    file.write("assignment: \(assignment)\nseed: \(seed)\n")
    for number in submittedNumbers.sorted() {
      let lines = programs[number]?.map { "| " + $0 } ?? answers[number]?.flatMap(\.lines) ?? []
      file.write("\nexercise: \(number)\n" + lines.joined(separator: "\n") + "\n")
    }
    try file.finish()
  }
}

extension HandIn {
  /// For a lab, a JavaScript file is a hand-in too.
  ///
  /// Errors quote nothing from the file, which may be a link to one of the teacher's.
  init(reading path: String, from files: any FileStore, for lesson: Lesson) throws(EngineError) {
    let bytes = try files.open(path).readAll()
    guard let text = try? String(fileContents: bytes, path: path) else {
      throw .usage("\(path): the file is not in UTF-8; save it as UTF-8")
    }
    if lesson.isLab, NodeProgram.isPath(path) {
      let program = NodeProgram(path: path, text: text)
      self.init(assignment: lesson.name, seed: 0, programs: [lesson.exercises.count: program.lines])
      return
    }
    let untrimmed = LessonParser.lines(of: text)
    let lines = untrimmed.map(\.trimmedRight)
    guard lines.count > 1, lines[0] == "assignment: \(lesson.name)",
      let seed = UInt64(lines[1].trimmingPrefix("seed: "))
    else { throw .usage("\(path): this is not a hand-in for the assignment '\(lesson.name)'") }
    self.init(assignment: lesson.name, seed: seed)
    var number = 0
    for (index, line) in lines.enumerated().dropFirst(2) where !line.isEmpty {
      if number > 0, lesson.isLab, line.hasPrefix("|") {
        programs[number, default: []].append(String(untrimmed[index].unicodeScalars.dropFirst(2)))
        continue
      }
      let count = answers[number]?.count ?? 0
      switch PromptLine(line) {
      case .input(_, let label, let text) where number > 0:
        let address = label.isEmpty ? nil : Input.Address(label: label)
        answers[number, default: []].append(Input(address: address, text: text, isRestricted: true))
      case .continuation(let text) where count > 0: answers[number]?[count - 1].text += "\n" + text
      default:
        number = Int(line.trimmingPrefix("exercise: ")) ?? 0
        guard number > 0, number <= lesson.exercises.count else {
          throw .usage(
            "\(path):\(index + 1): expected an exercise's number or a statement at its prompt")
        }
      }
    }
  }
}
