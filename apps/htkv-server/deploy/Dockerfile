# In the root of the repository: docker build -f apps/htkv-server/deploy/Dockerfile -t htkv-server .
FROM node:24-alpine AS build
WORKDIR /build
COPY . .
# Makes `dist`, which has everything inside except the S3 client of the cold tier.
RUN npm install --no-package-lock
RUN npm install --prefix /s3 --ignore-scripts \
  "@aws-sdk/client-s3@$(sed -n "s|^  '@aws-sdk/client-s3': ||p" pnpm-workspace.yaml)"

FROM node:24-alpine
WORKDIR /app
COPY --from=build /s3/node_modules ./node_modules
COPY --from=build /build/package.json /build/apps/htkv-server/deploy/health-check.ts ./
COPY --from=build /build/dist ./dist
RUN mkdir /data && chown node /data && \
  for name in htkvctl htkv-server; do chmod +x dist/$name.js && ln -s /app/dist/$name.js /usr/local/bin/$name; done
USER node
VOLUME /data
ENV DATA_DIR=/data HTTP_HOST=*
EXPOSE 8080
HEALTHCHECK --start-period=60s CMD ["node", "health-check.ts"]
ENTRYPOINT ["node", "dist/htkv-server.js"]
