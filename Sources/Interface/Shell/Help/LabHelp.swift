/// The page of `\help labs`.
enum LabHelp {
  private static let handlers = [
    ("start(node, saved)", "at boot and after a crash; saved has all saved values, oldest first"),
    ("request(node, id, op)", "a client sends an operation; id is a unique integer"),
    ("receive(node, from, message)", "a message arrives"), ("timer(node, name)", "a timer expires"),
  ]

  private static let members = [
    ("id, peers", "this node's name, and the others' names"),
    ("now, random()", "its clock in ms, and a number in [0, 1)"),
    ("send(to, message)", "sends a copy of a JSON value"),
    ("reply(id, result)", "completes an operation"),
    ("fail(id, reason)", "states that an operation had no effect"),
    ("setTimer(name, ms)", "sets or replaces a one-shot timer"),
    ("cancelTimer(name)", "cancels it"),
    ("save(value)", "appends a JSON value to the durable log"),
    ("rewrite(values)", "replaces all saved values with those of an array"),
    ("applied(index, entry)", "reports an applied log entry, which the judge compares"),
    ("show(object)", "sets the text in the node's box in a replay"),
    (
      "disk",
      "only for store and ordered: append(file, text), sync(file), read(file), "
        + "readAt(file, offset, length), size(file), rename(from, to), remove(file), list()"
    ),
  ]

  private static let settings = [
    ("faults=loss,crashes", "only these faults; also none or default"),
    ("nodes=3, down=1", "the cluster's size; one node stays down at the end"),
    ("schedules=N, seed=N", "the number of schedules, and the first one"),
    ("retries=on", "for cas: clients retry, and op has client and seq"),
    ("applied=required", "for cas: every node must report its entries"),
    ("trace=on", "lists every event of a failure"),
    ("messages=3", "limits a cost that a pass reports"),
  ]

  static var page: [HelpBlock] {
    let introduction =
      "A node is a JavaScript file whose first line names a workload, as in `// workload: ids`. "
      + "A crash resets its variables. print(…) adds a line to the report of a failure. "
      + "`\\learn lab` lists the labs."
    let sections = [
      ("Handlers, all optional", handlers), ("Members of node", members),
      ("Settings of \\shake FILE.js and loupe test FILE.js", settings),
    ]
    return [.paragraph(introduction)]
      + sections.flatMap { title, rows -> [HelpBlock] in [.blank, .heading(title), .rows(rows)] }
  }
}
