import ChangeCapture
import EngineAPI
import Experiments
import EngineHost
import HTTPWire
import Samples
import SearchEngine
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var searchFamily: Family {
  searchEngineFamily
    .adding { httpWire }
    .adding { ServerViews.elasticsearch }
    .adding { httpMonitoring }
    .adding { SearchSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(target: SearchTarget()) }
    .adding { IndexExport.support }
    .adding { ClusterSupport.search }
    .adding { ShakeSupport.search }
    .adding { LoadSupport.search }
    .adding { RaceSupport.search }
    .adding { OutcomeSupport.search }
    .adding { shellSupport }
    .adding { GradingSupport.search }
    // A test finds the documents that were loaded for it, even without a refresh.
    .adding { CopySupport.filesOnly }
    .adding {
      FaultSupport.search
    }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.responseFailure = { ScriptResponse.failure(in: $0, to: $1) }
  shell.tools = ["curl"]
  shell.variableSites = { text, _ in RequestVariables.sites(in: text) }
  shell.example = "PUT /pets/_doc/1 {\"name\": \"Rex\"}"
  shell.importsDocuments = true
  shell.refreshStatement = "POST /_refresh"
  shell.typicalStatements = ["get /**", "put /**", "post /**", "delete /**"]
  shell.equivalents = [
    .listTables: "GET /_cat/indices?v", .showSchema: "GET /_mapping",
    .describeTable: "GET /*/_mapping", .selectRows: "GET /%/_search", .insertRows: "POST /*/_doc",
  ]
  return shell
}()
