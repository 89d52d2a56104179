#!/usr/bin/python3
"""usage: libraries_test.py PATH/TO/paxosstored NPM_FOLDER

Libraries work with their default settings and the declarations of docs/APPLICATIONS.md.
"""

import sys

sys.dont_write_bytecode = True

from applications import PROGRAMS, ApplicationTest, main  # noqa: E402


class Libraries(ApplicationTest):
    def start(self, declaration, interpreter, name, database=0):
        self.start_cluster(declaration)
        return self.launch([interpreter, PROGRAMS / name, *(self.url(node, database) for node in (1, 2, 3))])

    def test_socket_io_reaches_the_clients_of_all_nodes_and_survives_a_restart(self):
        program = self.start("", "node", "socket_io.js")
        self.wait_until((self.folder / "begun").exists)
        self.nodes.stop(1)
        self.nodes.start(1)
        (self.folder / "restarted").touch()
        self.finish(program)

    def test_bull(self):
        self.finish(self.start('prefixes: "bull:"', "node", "bull_check.js"))

    def test_bee_queue(self):
        self.finish(self.start('prefixes: "bq:"', "node", "bee_queue_check.js"))

    def test_bulk_operations_with_5000_jobs(self):
        self.start_cluster()
        programs = [*(("node", "js", name) for name in ("bullmq", "bullmq_flow", "bull", "bee_queue")),
                    (sys.executable, "py", "rq"), (sys.executable, "py", "celery"), ("ruby", "rb", "sidekiq")]
        for database, (interpreter, extension, library) in enumerate(programs, start=1):
            url = self.url(1, database)
            self.finish(self.launch([interpreter, PROGRAMS / f"bulk_jobs.{extension}", url, library], REDIS_URL=url))

    def test_bottleneck(self):
        self.finish(self.start('prefixes: "b_"', "node", "bottleneck_check.js"))

    def test_django_redis(self):
        self.finish(self.start("", sys.executable, "django_check.py", database=1))

    def test_a_pipeline_of_redis_py(self):
        self.finish(self.start("databases: 0", sys.executable, "pipeline_check.py"))


if __name__ == "__main__":
    main()
