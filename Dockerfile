# The image of a node, a lab and a hunt (docs/containers.md).
FROM docker.io/library/node:24-bookworm-slim AS build
WORKDIR /src
COPY package.json package-lock.json ./
COPY main/newer-node main/newer-node
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN npm run -s build && npm pack --ignore-scripts --silent && tar xzf lightcone-*.tgz

FROM docker.io/library/node:24-bookworm-slim
COPY --from=build /src/package /app
RUN chmod +x /app/main/start.mjs && ln -s /app/main/start.mjs /usr/local/bin/lightcone \
  && install -d -o 1000 -g 1000 /data
# A number, because Kubernetes cannot tell from a name that the user is not root.
USER 1000:1000
ENTRYPOINT ["lightcone"]
